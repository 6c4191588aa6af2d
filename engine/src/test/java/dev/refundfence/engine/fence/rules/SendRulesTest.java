package dev.refundfence.engine.fence.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.contracts.Archetype;
import dev.refundfence.engine.types.BeginAnswer.Refused;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A refund of 30, and what is known when it is about to be sent. "Before" and "after" refer to its acceptance. */
class SendRulesTest {
    private static final long REFUND = 1;
    private static final long OTHER = 2;
    private static final Instant ACCEPTED = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant BEFORE = ACCEPTED.minusSeconds(60);
    private static final Instant AFTER = ACCEPTED.plusSeconds(60);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nothing                                 |                     |
            paused                                  | PAUSED              |
            paused, disputed                        | PAUSED              | DISPUTED
            lost after, unapproved, disputed        | DISPUTE_LOST        |
            lost before                             | POSSIBLE_DUPLICATE    |
            unapproved, disputed                    | NOT_APPROVED        | APPROVAL
            disputed, transfer                      | DISPUTED            | DISPUTED
            transfer, exceeded                      | TRANSFER_UNAPPROVED |
            exceeded, hint of 5 before              | OTHER_MONEY_UNCONFIRMED    |
            exceeded, 30 before                     | EXCEEDS_REFUNDABLE  |
            exceeded, 30 before, both owed          | EXCEEDS_REFUNDABLE  |
            hint of 5 before                        | OTHER_MONEY_UNCONFIRMED    |
            hint of 5 after, 30 before              | OTHER_MONEY_UNCONFIRMED    |
            5 before                                |                     |
            5 before, another ended unpaid          | POSSIBLE_DUPLICATE    |
            5 after                                 | POSSIBLE_DUPLICATE    |
            30 before, old key                      | POSSIBLE_DUPLICATE    |
            30 before, both owed                    |                     |
            30 before, 5 after, both owed           | POSSIBLE_DUPLICATE    |
            reversed 30 after                       |                     |
            our other 30 after                      |                     |
            our other 30 after, another ended unpaid | POSSIBLE_DUPLICATE   |
            old key                                 | KEY_TOO_OLD         |
            """)
    void first_rule_that_applies_decides(String known, StopReason reason, HoldReason hold) {
        List<String> facts = List.of(known.split(", "));
        SendFacts send = facts(
                facts, new PaymentRead.Described(captured(facts), null, false, RefundCoverage.EXPLAINED), Set.of());

        Refused refusal = SendRules.findReasonToStop(send);

        assertThat(refusal == null ? null : refusal.reason()).isEqualTo(reason);
        assertThat(SendRules.findHold(
                        books(facts),
                        send.refund().history(),
                        facts.contains("unapproved"),
                        facts.contains("disputed")))
                .isEqualTo(hold);
    }

    /** The payment is registered with 100 minor units of EUR. An empty amount means that the provider gave no answer. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100 | nothing                    |                     |
            101 | nothing                    |                     |
                | nothing                    |                     | UNREACHABLE
                | disputed                   |                     | DISPUTED
            100 | USD                        |                     | PAYMENT_CURRENCY_DIFFERS
            100 | USD, disputed              | CAPTURED_LESS       | PAYMENT_CURRENCY_DIFFERS
            100 | USD, paused                |                     | PAUSED
            100 | disputed                   |                     | DISPUTED
            100 | open at provider           | DISPUTED            | DISPUTED
            99  | nothing                    |                     | CAPTURED_LESS
            99  | nothing                    | PAYMENT_UNSUPPORTED | CAPTURED_LESS
            30  | nothing                    | CAPTURED_LESS       |
            29  | nothing                    | CAPTURED_LESS       | CAPTURED_LESS
            99  | seller                     | CAPTURED_LESS       | PAYMENT_UNSUPPORTED
            100 | seller                     | PAYMENT_UNSUPPORTED | PAYMENT_UNSUPPORTED
            100 | unexplained                |                     | REFUNDS_UNEXPLAINED
            100 | unexplained                | REFUNDS_UNEXPLAINED |
            100 | lists it, disputed         |                     | LOOK_UP_FIRST
            99  | lists it, open at provider |                     | LOOK_UP_FIRST
            """)
    void read_of_the_payment_is_judged_too(Long captured, String known, StopReason overruled, StopReason reason) {
        List<String> facts = List.of(known.split(", "));
        RefundCoverage refunds = facts.contains("lists it")
                ? RefundCoverage.CONTAINS_THIS_REFUND
                : facts.contains("unexplained") ? RefundCoverage.UNEXPLAINED : RefundCoverage.EXPLAINED;
        PaymentRead answer = captured == null
                ? new PaymentRead.NoAnswer(new ProviderOutcome.NotSent("timeout"))
                : new PaymentRead.Described(
                        new Money(captured, facts.contains("USD") ? "USD" : "EUR"),
                        facts.contains("seller") ? "a seller has the money" : null,
                        facts.contains("open at provider"),
                        refunds,
                        null,
                        facts.contains("seller") ? PaymentRead.Split.TRANSFER : PaymentRead.Split.NONE);

        Refused refusal =
                SendRules.findReasonToStop(facts(facts, answer, overruled == null ? Set.of() : Set.of(overruled)));

        assertThat(refusal == null ? null : refusal.reason()).isEqualTo(reason);
    }

    /** The provider has no look-up, and remembers a key for a month. */
    private static SendFacts facts(List<String> facts, PaymentRead read, Set<StopReason> overruled) {
        Instant now = AFTER.plusSeconds(60);
        Instant longAgo = now.minus(Duration.ofDays(60));
        boolean wasSent = facts.contains("old key");
        var history = new RefundFacts(
                NextAction.SEND,
                wasSent ? longAgo : null,
                wasSent
                        ? List.of(new RefundFacts.Call(new Attempt(1), NextAction.SEND, longAgo, longAgo, null, null))
                        : List.of(),
                null,
                null,
                null,
                false);
        return new SendFacts(
                now,
                Archetype.WEBHOOK_ONLY.contract(),
                facts.contains("paused") ? "dispute_lost" : null,
                new SendFacts.Claim(NextAction.SEND, now, now, Instant.MAX, false),
                new SendFacts.Refund(history, facts.contains("unapproved"), false, false),
                new PayoutFacts(
                        books(facts), books(facts).refund(REFUND), facts.contains("disputed"), false, read, overruled));
    }

    private static Money captured(List<String> facts) {
        return new Money(facts.contains("exceeded") ? 59 : 100, "EUR");
    }

    /** "Both owed" is the operators' answer about the first outflow. */
    private static PaymentBooks books(List<String> facts) {
        List<Outflow> outflows = new ArrayList<>();
        for (String fact : facts) {
            if (fact.matches("transfer|.* (before|after)")) {
                outflows.add(outflow(outflows.size() + 1, fact));
            }
        }
        boolean unpaid = facts.contains("another ended unpaid");
        RefundState other = unpaid ? RefundState.FAILED : RefundState.RUNNING;
        return new PaymentBooks(
                captured(facts),
                50,
                List.of(
                        ClaimFacts.unsent(REFUND, 30),
                        new PaymentBooks.Refund(
                                OTHER, "other", 30, Requester.SHOP, 0, other, true, false, null, false, unpaid, null)),
                outflows,
                PaymentBooks.SummedRefunds.NONE,
                PaymentBooks.ReadState.NOT_NEEDED);
    }

    /** From a fact such as "30 before", null, "hint of 5 after" or "lost after". */
    private static Outflow outflow(long id, String fact) {
        String word = fact.replaceAll(" .*", "");
        OutflowKind kind = switch (word) {
            case "lost" -> OutflowKind.DISPUTE;
            case "transfer" -> OutflowKind.TRANSFER;
            default -> OutflowKind.REFUND;
        };
        OutflowStatus status = switch (word) {
            case "hint", "transfer" -> new OutflowStatus(OutflowState.REPORTED, null, false, null);
            case "reversed" -> new OutflowStatus(OutflowState.REVERSED, ReportedRefund.Status.FAILED, false, null);
            default -> new OutflowStatus(OutflowState.CONFIRMED, ReportedRefund.Status.SUCCEEDED, false, null);
        };
        Long pays = Map.of("transfer", REFUND, "our", OTHER).get(word);
        String digits = fact.replaceAll("\\D", "");
        Money amount = new Money(digits.isEmpty() ? 10 : Long.parseLong(digits), "EUR");
        Instant at = fact.endsWith("before") ? BEFORE : AFTER;
        return new Outflow(id, kind, "re_" + id, pays, false, amount, status, ReportSource.EVENT, false, null, at, at);
    }
}
