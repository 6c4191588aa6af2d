package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.DirectIntake;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.TestAccount;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The real store and a built-in adapter with these settings, before its fake provider. A second instance is a restart with other settings.
 */
final class RealAdapter {
    final DirectIntake intake;
    final Resolutions resolutions;

    private final StoreFixture store;
    private final String name;
    private final String account;
    private final Engine engine;

    RealAdapter(StoreFixture store, ProviderType type, FakeProvider fake, Map<String, String> settings) {
        Map<String, String> values = new HashMap<>(fake.settings());
        values.putAll(settings);
        ProviderGateway gateway = new TestAccount(type, fake.address(), values).gateway();
        this.store = store;
        name = type.name();
        account = gateway.account();
        engine = store.engine(new Providers(Map.of(name, gateway)), builder -> builder.lease(Duration.ofHours(1)));
        intake = new DirectIntake(engine);
        resolutions = engine.resolutions;
    }

    /** Registers 100.00 EUR under the provider's id. */
    void register(String payment) {
        register(payment, null);
    }

    /** {@code seller} may be null. */
    void register(String payment, String seller) {
        store.paymentIntake.register(new Payment(
                SHOP, payment, new Payment.ProviderRef(name, account, payment), new Money(10_000, "EUR"), seller));
    }

    /** A request for 30.00 EUR, whose key is the payment's id. */
    static ValidRefundRequest request(String payment, Map<String, String> metadata, Map<String, Object> fields) {
        return new ValidRefundRequest(
                new RefundKey(SHOP, new OperationKey(payment)),
                payment,
                new Money(3_000, "EUR"),
                new ValidRefundRequest.Extras(null, metadata, false, fields),
                null,
                false,
                null);
    }

    long accept(ValidRefundRequest request) {
        return ((IntakeResult.Accepted) intake.accept(request)).refund().jobId();
    }

    /** Skips the refund's wait, and claims, calls and writes once. Returns its state, or its review reason. */
    String turn(long job) {
        store.rows.makeDue(job);
        ClaimResult answer = engine.claims.claim(store.rows.key(job), UUID.randomUUID(), UNLIMITED);
        engine.providerCall.make(answer.fence(), answer.refund().nextAction());
        new ClosingSteps(engine.fencedWrites).write(answer.fence());
        RefundJobsRecord row = store.rows.job(job);
        return row.getReviewReason() == null
                ? row.getState().word()
                : row.getReviewReason().word();
    }

    ReviewState look(long job) {
        return resolutions.reviewState(Scope.ALL, new Subject.OfRefund(store.rows.key(job)));
    }

    /** Ann proposes. */
    ResolutionResult propose(long job, Resolution resolution) {
        return resolutions.propose(
                Scope.ALL, store.proposal(job, resolution, Proposal.Details.NONE), Resolutions.DecisionMode.SINGLE);
    }

    /** Bob approves what waits. */
    ResolutionResult approve(long job) {
        ReviewState seen = look(job);
        return resolutions.approve(Scope.ALL, seen.proposal(), seen.effect(), "bob", Resolutions.DecisionMode.SINGLE);
    }
}
