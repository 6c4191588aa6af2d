package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** The set-up of tests with a payment of 100.00 EUR that its provider can be asked about. */
abstract class ReadablePayment {
    static final Money THIRTY = new Money(3_000, "EUR");
    private static final AtomicInteger NUMBER = new AtomicInteger();
    static StoreFixture store;

    List<Dispute> disputes = List.of();
    ProviderOutcome rejection;
    PaymentRead answer = shown("EUR", PaymentRead.RefundCoverage.EXPLAINED);
    boolean pends;
    boolean showsNoRefund;
    /** If set, every id is shown as the released rest of that payment. */
    String restOf;

    Money totalSeenByFind;
    /** How many of the oldest refunds a read does not list. */
    int unlisted;

    String unanswered;
    Duration visibilityDelay = Duration.ZERO;
    /** Runs once, when the next read has got its answer and has not returned it. */
    Runnable duringRead = () -> {};
    /** Runs when a send has been carried out and its response has not arrived. */
    Runnable duringSend = () -> {};

    /** Runs when a refund's own lookup has been answered and the response has not arrived. */
    Runnable duringLookup = () -> {};

    PaymentQuery lastQuery;
    private int reads;

    final DashboardProvider provider = new DashboardProvider("overlooked-" + NUMBER.incrementAndGet()) {
        @Override
        public ProviderContract contract() {
            var limits = new ProviderContract.TimeLimits(
                    Duration.ofHours(1),
                    List.of(Duration.ofMinutes(1), Duration.ofHours(6)),
                    Duration.ofDays(7),
                    Duration.ofDays(1));
            var key = new ProviderContract.KeyPromise(
                    ProviderContract.Alphabet.LETTERS_AND_DIGITS,
                    32,
                    Duration.ofDays(1),
                    ProviderContract.Resend.REPLAYS_ACCEPTED);
            var lookup =
                    new ProviderContract.LookupPromise(CONTRACT.lookup().ways(), visibilityDelay, 1, Duration.ZERO, 1);
            return CONTRACT.with(lookup)
                    .with(key)
                    .with(limits)
                    .with(new ProviderContract.Capabilities(false, true, Map.of(), true));
        }

        @Override
        public PaymentResult readPayment(PaymentQuery query) {
            reads++;
            lastQuery = query;
            var result = new PaymentResult(
                    answer,
                    refunds.stream()
                            .skip(unlisted)
                            .map(refund -> event(refund.id, refund, refund.status, Form.FULL))
                            .toList(),
                    disputes);
            duringRead.run();
            duringRead = () -> {};
            return result;
        }

        @Override
        public ProviderResult lookUp(SendRequest send, ProviderContract.LookupWay way) {
            ProviderResult result = super.lookUp(send, way);
            duringLookup.run();
            return result;
        }

        @Override
        public ProviderResult find(String id) {
            if (id.equals(unanswered)) {
                return silence();
            }
            if (restOf != null) {
                var rest = new ParsedRefund(id, null, restOf, THIRTY, ReportedRefund.Status.SUCCEEDED, "");
                return new ProviderResult(new Declined("released"), null, List.of(rest.toEvent(id, "{}")));
            }
            ProviderResult found = showsNoRefund ? new ProviderResult(new Declined("released"), null) : super.find(id);
            if (totalSeenByFind == null) {
                return found;
            }
            ProviderEvent told = found.reports().getFirst();
            var response = new Response(
                    "found", null, "{}", null, null, new PaymentHint(List.of(name), totalSeenByFind), null);
            return ProviderResult.fromFoundRefund(
                    id, new ProviderEvent(told.id(), told.refundRef(), told.outcomeFor(), response, told.refund()));
        }

        @Override
        public ProviderResult send(SendRequest send) {
            if (pends) {
                Refund made = make(send.providerKey().value(), send.amount().minor());
                made.status = ReportedRefund.Status.PENDING;
                ProviderEvent told = event(made, Form.FULL);
                return new ProviderResult(told.outcomeFor().apply(send), told.response());
            }
            ProviderResult result = rejection == null
                    ? super.send(send)
                    : new ProviderResult(rejection, new Response("400", null, "{}"));
            duringSend.run();
            return result;
        }
    };
    final OnePayment books = new OnePayment(store, provider).register();

    @BeforeAll
    static void open() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    /** Lets that many hours pass, makes the due lookups, and returns how often the payment has been read so far. */
    int readsAfter(int hours) {
        String passed = " - INTERVAL " + hours + " HOUR";
        store.asOwner("UPDATE dispute_reports SET received_at = received_at" + passed + " WHERE provider_account = '"
                + provider.name + "'");
        store.rows.execute("UPDATE payments SET read_due_at = read_due_at" + passed + " WHERE payment_id = '"
                + provider.name + "'");
        books.lookupDue();
        return reads;
    }

    static PaymentRead shown(String currency, PaymentRead.RefundCoverage refunds) {
        return new PaymentRead.Described(new Money(OnePayment.CAPTURED, currency), null, false, refunds);
    }

    long failed() {
        rejection = new Declined("card_gone");
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("failed");
        store.rows.backdateSends(job, "2 HOUR");
        return job;
    }

    void refundInDashboard() {
        books.tell(provider.event(provider.make(null, 3_000), DashboardProvider.Form.FULL));
        books.lookUp();
    }

    Dispute dispute(Dispute.Status status) {
        return new Dispute("dp", List.of(provider.name), status, THIRTY, null);
    }

    void hint(long totalMinor) {
        books.inbox.store(books.source(), new PaymentHint(List.of(provider.name), new Money(totalMinor, "EUR")));
    }

    ResolutionResult proposeTransfer(long job) {
        return books.resolutions.propose(
                Scope.ALL,
                store.proposal(job, Resolution.PAID_ANOTHER_WAY, Details.NONE),
                Resolutions.DecisionMode.SINGLE);
    }

    void assertTransferIsRejected(long job, Obstacle obstacle) {
        assertThat(proposeTransfer(job))
                .isInstanceOfSatisfying(
                        ResolutionResult.Rejected.class,
                        rejected -> assertThat(rejected.obstacle()).isEqualTo(obstacle));
    }

    /** Two operators confirm the payment's outflow of that kind. */
    void confirm(OutflowKind kind) {
        overrule(Resolution.CONFIRM_OUTFLOW, kind);
    }

    void overrule(Resolution resolution, OutflowKind kind) {
        assertThat(decide(resolution, kind)).isInstanceOf(ResolutionResult.Applied.class);
    }

    ResolutionResult decide(Resolution resolution, OutflowKind kind) {
        var payment = new Subject.OfPayment(SHOP, provider.name);
        ReviewState standing = store.resolutions.reviewState(Scope.ALL, payment);
        long id = standing.outflows().stream()
                .filter(entry -> entry.outflow().kind() == kind)
                .findAny()
                .orElseThrow()
                .id();
        var grounds = new Proposal.Justification("the dashboard", "seen there");
        return store.decide(
                new Proposal(payment, standing.version(), resolution, ProposalDetails.ofOutflow(id), grounds, "ann"));
    }

    Proposal transferOf(long minor) {
        var payment = new Subject.OfPayment(SHOP, provider.name);
        return new Proposal(
                payment,
                store.resolutions.reviewState(Scope.ALL, payment).version(),
                Resolution.RECORD_TRANSFER,
                Details.forConfirmSucceeded(null, minor),
                new Proposal.Justification("the bank", "sent there"),
                "ann");
    }

    /** Two operators accept each open case as true. */
    void acceptCases() {
        proposeToAcceptCases();
        assertThat(books.cases()).isEmpty();
    }

    void proposeToAcceptCases() {
        var payment = new Subject.OfPayment(SHOP, provider.name);
        for (var open : store.resolutions.reviewState(Scope.ALL, payment).cases()) {
            store.decide(new Proposal(
                    payment,
                    store.resolutions.reviewState(Scope.ALL, payment).version(),
                    Resolution.ACCEPT_DIFFERENCE,
                    ProposalDetails.ofCase(open.id()),
                    new Proposal.Justification("the ticket", "close enough"),
                    "ann"));
        }
    }

    void putInReview(long job) {
        store.rows.execute("UPDATE refund_jobs SET state = 'manual_review', review_reason = 'outcome_unknown',"
                + " next_run_at = NULL, waits_for = 'review_outcome_unknown', waiting_since = UTC_TIMESTAMP(6) WHERE id = "
                + job);
    }

    String turn(long job) {
        books.turn(job);
        return store.rows.job(job).getState().word();
    }
}
