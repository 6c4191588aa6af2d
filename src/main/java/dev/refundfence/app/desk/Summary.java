package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Words.say;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.BankDetailsWait;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.Cause;
import dev.refundfence.store.job.WaitingRefunds;
import dev.refundfence.store.query.RefundDetails.Observation;
import dev.refundfence.store.query.RefundDetails.Refund;
import dev.refundfence.store.query.WorkList;
import dev.refundfence.store.review.Reviews.OpenReview;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A refund in three parts that support can read to a customer. It must never claim more than the evidence shows. */
record Summary(String known, String unknown, String next) {

    static Summary of(Story story, Reader reader) {
        Refund refund = story.refund();
        String amount = reader.money(refund.amountMinor(), refund.currency());
        String closed = reader.day(Objects.requireNonNullElse(refund.closedAt(), refund.updatedAt()))
                .replace(' ', '\u00a0');
        OpenReview work = story.work();
        if (story.mayHaveLostSend() && work == null) {
            return new Summary(
                    say("summary.incomplete", amount), say("summary.whether_paid"), say("summary.make_sure"));
        }
        String hold = story.details().hold();
        if (hold != null && (work == null || story.isHeld())) {
            return new Summary(
                    Words.of("about", WaitingRefunds.HELD + hold),
                    say("summary.whether_sent"),
                    Words.of("next", WaitingRefunds.HELD + hold));
        }
        if (story.waitsForTopUp() && story.doubt().isEmpty() && story.standing().proposal() == null) {
            return new Summary(
                    Words.of("about", WorkList.LOW_BALANCE), say("summary.when_sent"), say("summary.after_top_up"));
        }
        if (work != null && !work.reason().equals(WaitingRefunds.RETURNED)) {
            return waitingForPerson(story, work);
        }
        if (Cause.PAID_ANOTHER_WAY.word().equals(refund.failureCode())) {
            return new Summary(
                    say(story.passed(Cause.ALREADY_PAID) ? "summary.not_needed" : "summary.transferred", amount),
                    say("summary.when_on_account"),
                    say("summary.nothing_needed"));
        }
        return switch (RefundState.of(refund.state())) {
            case SUCCEEDED -> story.isDeclared() ? declared(story, amount, reader) : refunded(refund, closed, reader);
            case FAILED, RETURNED -> unpaid(story, amount);
            case CANCELLED ->
                new Summary(
                        say("summary.cancelled", amount, closed),
                        story.doubt().isEmpty() ? say("summary.nothing_open") : say("summary.what_received"),
                        say("summary.nothing_next"));
            case READY, RUNNING, MANUAL_REVIEW -> onItsWay(story, amount, reader);
        };
    }

    private static Summary unpaid(Story story, String amount) {
        boolean returned = RefundState.of(story.refund().state()) == RefundState.RETURNED;
        String known = returned
                ? Words.of("about", WaitingRefunds.RETURNED)
                : say(
                        "summary.not_made",
                        amount,
                        Words.of("failure", String.valueOf(story.refund().failureCode())));
        if (!story.doubt().isEmpty()) {
            return new Summary(
                    Words.sentences(known, story.doubt()),
                    say("summary.what_received"),
                    story.standing().disputed() ? say("summary.wait_for_dispute") : say("summary.check_other_money"));
        }
        String next = StopReason.PAYMENT_CURRENCY_DIFFERS
                        .name()
                        .equalsIgnoreCase(story.refund().failureCode())
                ? say("summary.correct_currency")
                : say("summary.new_refund");
        return returned
                ? new Summary(Words.sentences(known, say("summary.not_received")), say("summary.can_receive"), next)
                : new Summary(known, say("summary.nothing_open"), next);
    }

    /** The refund's own times may be those of the declaration, so only its outflow has the date. */
    private static Summary declared(Story story, String amount, Reader reader) {
        String known = story.standing().outflows().stream()
                .flatMap(own -> Stream.ofNullable(own.outflow().madeBy()))
                .findFirst()
                .map(made -> say("summary.declared_on", amount, reader.day(made)))
                .orElseGet(() -> say("summary.declared", amount));
        String reference = story.refund().bankReference();
        return new Summary(
                known,
                say("summary.when_arrived"),
                reference == null ? say("summary.ask_for_reference") : say("summary.trace", reference));
    }

    private static Summary refunded(Refund refund, String closed, Reader reader) {
        String paid = reader.money(
                Objects.requireNonNullElse(refund.movedMinor(), refund.amountMinor()),
                Objects.requireNonNullElse(refund.movedCurrency(), refund.currency()));
        String known = say("summary.refunded", paid, closed);
        String unknown = say("summary.when_on_statement");
        return refund.bankReference() == null
                ? new Summary(
                        known, Words.sentences(unknown, say("summary.no_reference")), say("summary.ask_for_reference"))
                : new Summary(known, unknown, say("summary.trace", refund.bankReference()));
    }

    private static Summary waitingForPerson(Story story, OpenReview work) {
        boolean closed = RefundState.of(story.refund().state()).isClosed();
        return new Summary(
                Words.sentences(Words.of("about", work.reason()), story.doubt()),
                closed || mayBePaid(story) || !story.doubt().isEmpty()
                        ? say("summary.what_received")
                        : say("summary.when_sent"),
                story.standing().proposal() == null
                        ? say(story.reads() == null ? "summary.person_decides" : "summary.person_checks")
                        : say("summary.second_person"));
    }

    private static Summary onItsWay(Story story, String amount, Reader reader) {
        Refund refund = story.refund();
        BankDetailsWait wait = bankDetailsWait(story);
        if (wait != null) {
            Instant until = wait.until();
            return new Summary(
                    until == null
                            ? say("summary.bank_details", amount)
                            : say("summary.bank_details_until", amount, reader.time(until)),
                    say("summary.whether_given"),
                    say("summary.answer_mail"));
        }
        String next = nextCall(story, reader);
        if (!mayBePaid(story)) {
            return new Summary(
                    story.awaitsCapture()
                            ? Words.of("about", ReviewReason.NOT_CAPTURED.word())
                            : say("summary.accepted", amount),
                    say("summary.when_paid"),
                    next);
        }
        return refund.providerRefundId() == null
                ? new Summary(say("summary.no_answer", amount), say("summary.whether_paid"), next)
                : new Summary(say("summary.unconfirmed", amount), say("summary.whether_paid"), next);
    }

    private static String nextCall(Story story, Reader reader) {
        Instant due = story.refund().nextRunAt();
        String time = due == null || !due.isAfter(reader.now()) ? null : reader.time(due);
        if (!story.refund().nextAction().equals("send")) {
            return time == null ? say("summary.ask_soon") : say("summary.ask_on", time);
        }
        if (story.awaitsCapture()) {
            return say("summary.after_capture");
        }
        if (story.isPaused()) {
            return say("summary.paused");
        }
        Instant expected = story.place() == null ? null : story.place().expectedSendAt();
        if (expected != null) {
            return say("summary.send_expected", reader.time(expected));
        }
        return time == null ? say("summary.send_soon") : say("summary.send_on", time);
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
