package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.intake.PaymentCorrections;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.scenarios.DashboardProvider.Form;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** The set-up of tests about a payment of 100.00 EUR that is not registered yet, at a provider that also knows it by a charge id. */
abstract class PaymentWithAPast {

    private static final AtomicInteger NUMBER = new AtomicInteger();

    static StoreFixture store;

    /** The shop's id of the payment, the provider's id of it, and the provider account. */
    final String id = "past-" + NUMBER.incrementAndGet();

    final String charge = "charge-" + id;

    /** The provider's id of the payment that each send was for. */
    final List<String> sentTo = new ArrayList<>();

    long captured = OnePayment.CAPTURED;

    /** False for a provider like Adyen, which cannot be asked about a payment. */
    boolean isReadable = true;

    boolean isDown;

    /** Runs once, when the next read has its answer and has not returned it. */
    Runnable duringRead = () -> {};

    Runnable duringSend = () -> {};

    final DashboardProvider provider = new DashboardProvider(id) {
        @Override
        public ProviderContract contract() {
            ProviderContract contract = CONTRACT.with(
                            new ProviderContract.Capabilities(true, true, Map.of(), isReadable))
                    .with(new ProviderContract.HttpLimits(Duration.ofSeconds(1), Duration.ofSeconds(1), 10_000));
            return isReadable ? contract : contract.with(ProviderContract.LookupPromise.NONE);
        }

        @Override
        public boolean isOtherFormOfId(String given) {
            return given.equals(charge);
        }

        @Override
        public FoundPayment findPayment(String given) throws PaymentReadException {
            if (isDown) {
                throw new PaymentReadException(new NotSent("timeout"));
            }
            return new FoundPayment(given.equals(charge) ? id : given, euros(captured));
        }

        @Override
        public PaymentResult readPayment(PaymentQuery query) {
            if (isDown) {
                return new PaymentResult(new PaymentRead.NoResponse(new NotSent("timeout")));
            }
            var result = new PaymentResult(
                    new PaymentRead.Described(euros(captured), null, false, PaymentRead.RefundCoverage.EXPLAINED),
                    refunds.stream()
                            .filter(refund -> query.providerPaymentId().equals(id))
                            .map(refund -> event(refund.id, refund, refund.status, Form.FULL))
                            .toList(),
                    List.of());
            Runnable once = duringRead;
            duringRead = () -> {};
            once.run();
            return result;
        }

        @Override
        public ProviderResult send(SendRequest send) {
            sentTo.add(send.providerPaymentId());
            duringSend.run();
            return super.send(send);
        }
    };

    final OnePayment books = new OnePayment(store, provider);
    final Registrations registrations = books.engine.registrations;
    final PaymentCorrections corrections = books.engine.paymentCorrections;
    final Refunds refunds = books.engine.refunds;

    @BeforeAll
    static void open() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    static Money euros(long minor) {
        return new Money(minor, "EUR");
    }

    static ValidPaymentRequest.ProviderRef at(String providerPaymentId) {
        return new ValidPaymentRequest.ProviderRef(LEDGER, null, providerPaymentId);
    }

    ValidPaymentRequest payment(String providerPaymentId, Money amount, EarlierRefund... history) {
        return new ValidPaymentRequest(SHOP, id, at(providerPaymentId), amount, List.of(history));
    }

    RegistrationResult register(EarlierRefund... history) {
        return registrations.register(payment(id, euros(OnePayment.CAPTURED), history));
    }

    /** Operation keys are unique among all tests. */
    String key(String name) {
        return id + "-" + name;
    }

    IntakeResult ask(String name, long minor) {
        return ask(name, minor, null);
    }

    IntakeResult ask(String name, long minor, ValidPaymentRequest carried) {
        var key = new RefundKey(carried == null ? SHOP : carried.caller(), new OperationKey(key(name)));
        String paymentId = carried == null ? id : carried.paymentId();
        return refunds.request(
                new ValidRefundRequest(
                        key, paymentId, euros(minor), ValidRefundRequest.Extras.NONE, carried, false, null),
                RequestSource.HTTP);
    }

    IntakeResult askHavingSeen(String name, long minor, long seenMinor) {
        return ask(name, minor, false, seenMinor);
    }

    /** {@code seenMinor} may be null. */
    IntakeResult askForAll(String name, Long seenMinor) {
        return ask(name, 0, true, seenMinor);
    }

    private IntakeResult ask(String name, long minor, boolean all, Long seenMinor) {
        var key = new RefundKey(SHOP, new OperationKey(key(name)));
        return refunds.request(
                new ValidRefundRequest(key, id, euros(minor), ValidRefundRequest.Extras.NONE, null, all, seenMinor),
                RequestSource.HTTP);
    }

    long accepted(String name, long minor) {
        return job(ask(name, minor));
    }

    static long job(IntakeResult answer) {
        assertThat(answer).isInstanceOf(IntakeResult.Accepted.class);
        return ((IntakeResult.Accepted) answer).refund().jobId();
    }

    /** What the customer has got by each refund at the provider, in minor units. */
    List<Long> paid() {
        return provider.refunds.stream().map(DashboardProvider.Refund::gone).toList();
    }

    /** Works on the refund until it has ended or is in review, and returns its state. */
    String work(long job) {
        for (int turn = 0; turn < 3 && store.rows.job(job).getState().equals(RefundState.READY); turn++) {
            books.lookupDue();
            books.turn(job);
        }
        RefundJobsRecord row = store.rows.job(job);
        return row.getState().equals(RefundState.READY)
                ? "ready: " + row.getPendingReason()
                : row.getState().word();
    }

    void webhook(DashboardProvider.Refund refund) {
        books.inbox.store(Reports.webhooks(LEDGER, id, true), provider.event(refund, DashboardProvider.Form.FULL));
    }

    /** Asserts the rejection, and that no row of this account has changed. */
    void assertRejectedWhole(Supplier<RegistrationResult> registration, RejectionCode code, String message) {
        List<String> before = rows();

        assertThat(registration.get()).isInstanceOfSatisfying(RegistrationResult.Rejected.class, rejected -> {
            assertThat(rejected.message()).contains(message);
            assertThat(rejected.code()).isEqualTo(code);
        });
        assertThat(rows()).isEqualTo(before);
    }

    private List<String> rows() {
        return store.transactions.read(sql -> Stream.of("payments", "refund_jobs", "outflows")
                .map(table -> sql.fetch("SELECT * FROM " + table + " WHERE provider_account = ?", id)
                        .formatCSV())
                .toList());
    }
}
