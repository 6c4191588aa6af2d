package dev.refundfence.engine.race;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.CONTRACT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.DirectIntake;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.BooksReader;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.evidence.OutflowLookups;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A payment of 100.00 EUR at the start of a race, and the steps that may meet there. Every refund is of 15.00 EUR. */
final class OutflowScene {

    private static final Money AMOUNT = new Money(1_500, "EUR");

    enum Start {
        /** The payment is not registered. */
        UNREGISTERED,
        /** Its refund's holder has stored a success, and has not written. */
        ANSWERED,
        /** A hint has reported a refund from the dashboard, and its lookup is claimed. */
        LOOKING_UP,
        /** Its refund is in review, and "nothing moved" waits for its approval. */
        RELEASE_PROPOSED,
        /** Its refund has failed, and a transfer waits for its approval. */
        TRANSFER_PROPOSED
    }

    /** An outside hint is about a refund from the provider's dashboard. */
    enum Step {
        REGISTER,
        NEW_REFUND,
        WRITE,
        OWN_HINT,
        OWN_FAILURE_PROOF,
        EXTERNAL_HINT,
        EXTERNAL_FAILURE_HINT,
        SHOWN,
        NOT_FOUND,
        APPROVE
    }

    private final StoreFixture store;
    private final String payment = UUID.randomUUID().toString();
    private Fence holder;
    private String providerKey;
    private OutflowLookups.Claim lookUp;
    private long proposal;
    private String effect;

    OutflowScene(StoreFixture store, Start start) {
        this.store = store;
        if (start != Start.UNREGISTERED) {
            take(Step.REGISTER, store.engine);
        }
        switch (start) {
            case UNREGISTERED -> {}
            case ANSWERED -> {
                send();
                store.storeResponse(holder, NextAction.SEND, new ProviderOutcome.Succeeded("own-" + payment));
            }
            case LOOKING_UP -> {
                take(Step.EXTERNAL_HINT, store.engine);
                long id = store.transactions.read(this::outflows).getFirst().getId();
                lookUp = store.engineWith(settings -> settings.lease(Duration.ofHours(1)))
                        .outflowLookups
                        .claim(id, CONTRACT)
                        .orElseThrow();
            }
            case RELEASE_PROPOSED -> {
                send();
                store.rows.backdateSends(holder.jobId(), "2 HOUR");
                Fence asker = store.takeOver(holder);
                store.begin(asker, NextAction.RECONCILE);
                store.moveToReview(asker);
                // In bulk, even a small amount needs a second operator.
                propose(Resolution.CONFIRM_NOTHING_MOVED, Resolutions.DecisionMode.BULK);
            }
            case TRANSFER_PROPOSED -> {
                send();
                store.storeResponse(holder, NextAction.SEND, new ProviderOutcome.Declined("card_gone"));
                store.writes.write(holder);
                store.rows.backdateSends(holder.jobId(), "2 HOUR");
                propose(Resolution.PAID_ANOTHER_WAY, Resolutions.DecisionMode.SINGLE);
            }
        }
    }

    private void send() {
        holder = store.claimed(store.accepted(payment));
        store.begin(holder, NextAction.SEND);
        providerKey = store.rows.job(holder.jobId()).getProviderKey();
    }

    private void propose(Resolution resolution, Resolutions.DecisionMode manner) {
        ResolutionResult answer = store.resolutions.propose(
                Scope.ALL, store.proposal(holder.jobId(), resolution, Proposal.Details.NONE), manner);
        proposal = ((ResolutionResult.AwaitingApproval) answer).id();
        effect = store.engine
                .reviews
                .proposals(Scope.ALL, List.of(proposal))
                .getFirst()
                .effect();
    }

    /** Takes the step and returns the code of its result. */
    String take(Step step, Engine over) {
        return switch (step) {
            case REGISTER ->
                RaceStep.word(over.paymentIntake.register(new Payment(
                        SHOP, payment, new Payment.ProviderRef(LEDGER, ACCOUNT, payment), new Money(10_000, "EUR"))));
            case NEW_REFUND ->
                RaceStep.word(new DirectIntake(over).accept(StoreFixture.request(payment, AMOUNT.minor())));
            case WRITE -> RaceStep.word(new ClosingSteps(over.fencedWrites).write(holder));
            case OWN_HINT -> store(over, event(true, Status.SUCCEEDED), false);
            case OWN_FAILURE_PROOF -> store(over, event(true, Status.FAILED), true);
            case EXTERNAL_HINT -> store(over, event(false, Status.SUCCEEDED), false);
            case EXTERNAL_FAILURE_HINT -> store(over, event(false, Status.FAILED), false);
            case SHOWN -> {
                over.outflowLookups.storeFoundRefund(lookUp, event(false, Status.SUCCEEDED));
                yield "written";
            }
            case NOT_FOUND -> {
                over.outflowLookups.storeUnsuccessfulLookup(lookUp, new ProviderOutcome.NotFound("by id"));
                yield "written";
            }
            case APPROVE ->
                RaceStep.word(
                        over.resolutions.approve(Scope.ALL, proposal, effect, "bob", Resolutions.DecisionMode.SINGLE));
        };
    }

    private ProviderEvent event(boolean own, Status status) {
        var refund = new ReportedRefund((own ? "own-" : "outside-") + payment, List.of(payment), AMOUNT, status);
        return new ProviderEvent(
                UUID.randomUUID().toString(),
                new ProviderEvent.RefundRef(own ? providerKey : null, refund.providerRefundId()),
                send -> refund.outcome(),
                new Response(status.word(), AMOUNT, "{}"),
                refund);
    }

    private static String store(Engine over, ProviderEvent event, boolean proof) {
        return RaceStep.word(over.evidenceInbox.store(Reports.webhooks(LEDGER, ACCOUNT, proof), event));
    }

    /** The payment's rows, without ids and times, sorted. */
    List<String> facts() {
        List<String> facts = store.transactions.read(this::facts);
        if (holder != null) {
            facts.add("refund " + store.rows.job(holder.jobId()).getState().word());
            facts.add("causes " + store.rows.causes(holder.jobId()));
            facts.add("events " + store.rows.events(holder.jobId()));
            facts.add("unread " + store.rows.unread(holder.jobId()).size());
        }
        return facts.stream().sorted().toList();
    }

    private List<String> facts(Tx sql) {
        List<String> facts = new ArrayList<>();
        PaymentsRecord row = PaymentTables.find(sql, SHOP.value(), payment);
        facts.add("reserved " + row.getReservedMinor());
        facts.add("refunded " + row.getRefundedMinor());
        facts.add("outside " + row.getExternalMinor());
        PaymentBooks books = BooksReader.readBooks(sql, row);
        books.cases().forEach(one -> facts.add("case " + one.reason().word()));
        for (Outflow outflow : books.outflows()) {
            String name = outflow.reference().replaceAll("-.*", " ");
            facts.add(name + outflow.state().word());
            facts.add(name + (outflow.status().hasContradictingHint() ? "in doubt" : "certain"));
        }
        for (OutflowsRecord outflow : outflows(sql)) {
            boolean due = outflow.getNextLookupAt() != null
                    && !outflow.getNextLookupAt().isAfter(DatabaseClock.read(sql));
            facts.add(outflow.getReference().replaceAll("-.*", " ") + (due ? "due" : "not due"));
        }
        return facts;
    }

    private List<OutflowsRecord> outflows(Tx sql) {
        return sql.fetch(OUTFLOWS, OUTFLOWS.CALLER.eq(SHOP.value()), OUTFLOWS.PAYMENT_ID.eq(payment));
    }
}
