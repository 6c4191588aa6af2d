package dev.refundfence.app.desk;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.BankDetailsWait;
import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.Cause;
import dev.refundfence.store.query.RefundDetails.Observation;
import dev.refundfence.store.query.RefundDetails.Refund;
import dev.refundfence.store.query.WorkList;
import dev.refundfence.store.query.WorkList.Item;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A refund in three parts that support can read to a customer. It must never claim more than the evidence shows. */
record Summary(String known, String unknown, String next) {

    private static final String NOTHING_OPEN = "Nothing is in doubt.";
    private static final String WHAT_RECEIVED = "What the customer has received, if anything.";
    private static final String WHETHER_PAID = "Whether the money has been paid.";

    static Summary of(Story story, Reader reader) {
        Refund refund = story.refund();
        String amount = "The refund of " + reader.money(refund.amountMinor(), refund.currency());
        String closed = reader.day(Objects.requireNonNullElse(refund.closedAt(), refund.updatedAt()))
                .replace(' ', '\u00a0');
        Item work = story.work();
        if (story.mayHaveLostSend() && work == null) {
            return new Summary(
                    amount + " is accepted. After a technical fault our record of it may be incomplete.",
                    WHETHER_PAID,
                    "We make sure that it is not paid twice, which takes longer than usual.");
        }
        if (work != null && story.isHeld()) {
            return new Summary(
                    Words.of("about", work.reason()),
                    "Whether and when it will be sent.",
                    Words.of("next", work.reason()));
        }
        if (work != null && !work.reason().equals(WorkList.RETURNED)) {
            return waitingForPerson(story, work);
        }
        if (Cause.PAID_ANOTHER_WAY.word().equals(refund.failureCode())) {
            return new Summary(
                    amount
                            + (story.passed(Cause.ALREADY_PAID)
                                    ? " was not needed: other money from the same payment has paid it."
                                    : " was paid in another way, not to the original payment method."),
                    "When it shows on the customer's account.",
                    "Nothing more is needed from us.");
        }
        return switch (RefundState.of(refund.state())) {
            case SUCCEEDED -> refunded(refund, closed, reader);
            case FAILED, RETURNED -> unpaid(story, amount);
            case CANCELLED ->
                new Summary(
                        amount + " was cancelled on " + closed + ", before it was sent.",
                        story.doubt().isEmpty() ? NOTHING_OPEN : WHAT_RECEIVED,
                        "Nothing.");
            case READY, RUNNING, MANUAL_REVIEW -> onItsWay(story, amount, reader);
        };
    }

    private static Summary unpaid(Story story, String amount) {
        boolean returned = RefundState.of(story.refund().state()) == RefundState.RETURNED;
        String known = returned
                ? Words.of("about", WorkList.RETURNED)
                : amount + " was not made: "
                        + Words.of("failure", String.valueOf(story.refund().failureCode())) + ".";
        if (!story.doubt().isEmpty()) {
            return new Summary(
                    known + " " + story.doubt(),
                    WHAT_RECEIVED,
                    story.standing().disputed()
                            ? "We pay nothing more until the dispute is decided."
                            : "It is not sent again. We check the other money before we pay more.");
        }
        String next = "It is not sent again. If the money is still owed, we need a new refund or another way to pay.";
        return returned
                ? new Summary(
                        known + " The customer does not have it.",
                        "Whether the card or account can still receive money.",
                        next)
                : new Summary(known, NOTHING_OPEN, next);
    }

    private static Summary refunded(Refund refund, String closed, Reader reader) {
        String paid = reader.money(
                Objects.requireNonNullElse(refund.movedMinor(), refund.amountMinor()),
                Objects.requireNonNullElse(refund.movedCurrency(), refund.currency()));
        String known = paid + " was refunded to the original payment method, as confirmed on " + closed + ".";
        String unknown = "When it shows on the customer's statement. For a card, that can take ten working days.";
        return refund.bankReference() == null
                ? new Summary(
                        known,
                        unknown + " The provider has not given us a bank reference.",
                        "If the customer's bank wants a number, we ask the provider for one.")
                : new Summary(
                        known,
                        unknown,
                        "The customer's bank can trace it by the reference " + refund.bankReference() + ".");
    }

    private static Summary waitingForPerson(Story story, Item work) {
        boolean closed = RefundState.of(story.refund().state()).isClosed();
        return new Summary(
                (Words.of("about", work.reason()) + " " + story.doubt()).strip(),
                closed || mayBePaid(story) || !story.doubt().isEmpty()
                        ? WHAT_RECEIVED
                        : "When it will be sent. This refund has not been paid so far.",
                story.standing().proposal() == null
                        ? "One of us checks it and decides. This refund is not sent until then."
                        : "We have decided what to do, and a second person must approve it.");
    }

    private static Summary onItsWay(Story story, String amount, Reader reader) {
        Refund refund = story.refund();
        BankDetailsWait wait = bankDetailsWait(story);
        if (wait != null) {
            Instant until = wait.until();
            return new Summary(
                    amount + " has reached the provider, which waits for the customer's bank details"
                            + (until == null ? "." : " until " + reader.time(until) + "."),
                    "Whether the customer has given them since we last asked the provider.",
                    "The customer must answer the provider's e-mail. Without an answer in time, the refund fails.");
        }
        Instant due = refund.nextRunAt();
        String when = due == null || !due.isAfter(reader.now()) ? "as soon as possible" : "on " + reader.time(due);
        String next = !refund.nextAction().equals("send")
                ? "We ask the provider about it " + when + "."
                : story.isPaused()
                        ? "Refunds through this provider are paused. It is sent when they resume."
                        : "We send it " + when + ".";
        if (!mayBePaid(story)) {
            return new Summary(
                    amount + " is accepted. It has not been paid yet.", "When the provider will pay it.", next);
        }
        return refund.providerRefundId() == null
                ? new Summary(
                        amount + " is with the provider or on its way there. We have no clear answer yet.",
                        WHETHER_PAID,
                        next)
                : new Summary(
                        amount + " has reached the provider, which has not confirmed it yet.", WHETHER_PAID, next);
    }

    /** From the provider's latest reply that showed the refund as pending. A webhook may be older than it seems. */
    private static @Nullable BankDetailsWait bankDetailsWait(Story story) {
        for (Observation seen : story.details().evidence().reversed()) {
            if (seen.verified() && seen.outcome().equals("pending")) {
                return BankDetailsWait.from(Objects.requireNonNullElse(seen.detail(), ""));
            }
        }
        return null;
    }

    /** False only if the provider certainly carried out no send, and has reported no refund. */
    private static boolean mayBePaid(Story story) {
        return story.mayHaveLostSend()
                || story.refund().nextAction().equals(NextAction.RECONCILE.word())
                || story.details().claims().stream()
                        .filter(claim -> claim.kind().equals("send") && claim.calledAt() != null)
                        .anyMatch(claim -> !"not_sent".equals(claim.outcome()) && !"declined".equals(claim.outcome()))
                || story.details().evidence().stream()
                        .anyMatch(seen -> seen.outcome().matches("succeeded|pending|mismatch|ambiguous"));
    }
}
