package dev.refundfence.refund;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.BeginAnswer.Refused;
import dev.refundfence.refund.SendRules.OutsideRefund;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A refund of 30, and what is known when it is about to be sent. "Before" and "after" refer to its acceptance. */
class SendRulesTest {
    private static final Instant ACCEPTED = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant BEFORE = ACCEPTED.minusSeconds(60);
    private static final Instant AFTER = ACCEPTED.plusSeconds(60);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nothing                                 |                     |
            paused, new server                      | PAUSED              |
            paused, disputed                        | PAUSED              | DISPUTED
            new server, lost after                  | DATABASE_CHANGED    |
            lost after, unapproved, disputed        | DISPUTE_LOST        |
            lost before                             |                     |
            unapproved, disputed                    | NOT_APPROVED        | APPROVAL
            disputed, transfer                      | DISPUTED            | DISPUTED
            transfer, exceeded                      | TRANSFER_UNAPPROVED |
            exceeded, hint of 5 before              | OUTSIDE_REPORTED    |
            exceeded, 30 before                     | EXCEEDS_REFUNDABLE  |
            exceeded, 30 before, overruled          | EXCEEDS_REFUNDABLE  |
            hint of 5 before                        |                     |
            hint of 5 after, 30 before              | OUTSIDE_REPORTED    |
            5 before                                |                     |
            5 after                                 | REFUNDED_OUTSIDE    |
            30 before, old key                      | REFUNDED_OUTSIDE    |
            30 before, overruled                    |                     |
            5 after, overruled                      | REFUNDED_OUTSIDE    |
            old key                                 | KEY_TOO_OLD         |
            """)
    void first_rule_that_applies_decides(String known, StopReason reason, Hold hold) {
        List<String> facts = List.of(known.split(", "));
        var route = new SendRules.Route(
                facts.contains("paused") ? "dispute_lost" : null,
                facts.contains("new server"),
                facts.contains("old key"));
        var refund = new SendRules.Refund(
                30,
                ACCEPTED,
                facts.contains("unapproved"),
                facts.contains("transfer"),
                facts.contains("overruled") ? ACCEPTED : null);
        Instant lostAt = facts.contains("lost after") ? AFTER : facts.contains("lost before") ? BEFORE : null;
        var payment =
                new SendRules.Payment(facts.contains("disputed"), lostAt, facts.contains("exceeded"), outside(facts));

        Refused refusal = SendRules.refusal(route, refund, payment);

        assertThat(refusal == null ? null : refusal.reason()).isEqualTo(reason);
        assertThat(SendRules.hold(refund, payment)).isEqualTo(hold);
    }

    /** The facts such as "30 before" and "hint of 5 after". */
    private static List<OutsideRefund> outside(List<String> facts) {
        List<OutsideRefund> refunds = new ArrayList<>();
        for (String fact : facts) {
            String digits = fact.replaceAll("\\D", "");
            if (!digits.isEmpty()) {
                long minor = Long.parseLong(digits);
                refunds.add(new OutsideRefund(
                        "re_" + minor,
                        new Money(minor, "EUR"),
                        minor,
                        fact.endsWith("after") ? AFTER : BEFORE,
                        fact.startsWith("hint")));
            }
        }
        return refunds;
    }
}
