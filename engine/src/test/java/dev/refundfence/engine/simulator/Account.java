package dev.refundfence.engine.simulator;

import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeProviderWithoutKeys;
import dev.refundfence.provider.AccountTerms;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;

/** A merchant's account at the fake of a provider without keys, with the real adapter and contract, and a clock that stories move. */
final class Account implements AutoCloseable {

    final String name;
    final FakeProviderWithoutKeys provider;

    /** Noon in Taipei. */
    volatile Instant now = Instant.parse("2027-01-04T04:00:00Z");

    private final ProviderGateway adapter;
    private final ProviderContract contract;
    private long payments;

    Account(String name) {
        this.name = name;
        try {
            provider = (FakeProviderWithoutKeys) FakeProvider.start(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        provider.useClock(() -> now);
        ProviderType type = Stage.installed(name);
        adapter = new TestAccount(type, provider.address(), provider.settings()).gateway();
        contract = type.contract();
    }

    Line line(boolean onlyRefunder) {
        return new Line(
                adapter,
                contract.with(new AccountTerms(onlyRefunder, contract.account().dailyBatch())),
                provider);
    }

    /** The provider's id of a new captured payment. */
    String capture(long dollars) {
        String payment = provider.paymentId(++payments);
        provider.capture(payment, dollars * 100, "TWD");
        return payment;
    }

    @Override
    public void close() {
        provider.close();
    }
}
