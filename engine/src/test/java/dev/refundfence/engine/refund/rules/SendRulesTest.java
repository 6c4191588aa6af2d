package dev.refundfence.engine.refund.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.contracts.Archetype;
import dev.refundfence.engine.types.BeginCallResult.Rejected;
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
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the send rules for a refund of 30 from a payment of 100. Each row lists what is known just before the send. */
class SendRulesTest {
    private static final long REFUND = 1;
    private static final Money CAPTURED = new Money(100, "EUR");
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nothing                        |                         |
            paused                         | PAUSED                  |
            paused, disputed               | PAUSED                  | DISPUTED
            lost 100, unapproved, disputed | DISPUTE_LOST            |
            lost 60, lost 40               | DISPUTE_LOST            |
            lost 100, seen 100             | DISPUTE_LOST            |
            lost 99                        | EXCEEDS_REFUNDABLE      |
            lost 15                        | POSSIBLE_DUPLICATE      |
            lost 14                        |                         |
            lost 14, disputed              | DISPUTED                | DISPUTED
            lost unknown amount            | EXCEEDS_REFUNDABLE      |
            unapproved, proposal, disputed | NOT_APPROVED            | APPROVAL
            proposal, disputed             | DECISION_UNAPPROVED     | DISPUTED
            disputed, hint 5               | DISPUTED                | DISPUTED
            transfer 5                     | EXTERNAL_MONEY_UNCONFIRMED |
            hint 5                         | EXTERNAL_MONEY_UNCONFIRMED |
            hint 5, dashboard 80           | EXTERNAL_MONEY_UNCONFIRMED |
            contradicted                   | EXTERNAL_MONEY_UNCONFIRMED |
            other under way                | EXTERNAL_MONEY_UNCONFIRMED |
            dashboard 80                   | EXCEEDS_REFUNDABLE      |
            dashboard 80, seen 80          | EXCEEDS_REFUNDABLE      |
            dashboard 14                   |                         |
            dashboard 15                   | POSSIBLE_DUPLICATE      |
            dashboard 30, seen 30          |                         |
            dashboard 30, old key          | POSSIBLE_DUPLICATE      |
            reversed 30                    |                         |
            old key                        | LOOK_UP_FIRST           |
            """)
    void blocked_refund_reports_first_rule_that_forbids_sending_it(String known, StopReason reason, HoldReason hold) {
        List<String> facts = List.of(known.split(", "));
        SendFacts send =
                facts(facts, new PaymentRead.Described(CAPTURED, null, false, RefundCoverage.EXPLAINED), Set.of());

        Rejected rejection = SendRules.findReasonToStop(send);

        assertThat(rejection == null ? null : rejection.reason()).isEqualTo(reason);
        assertThat(SendRules.findHold(
                        books(facts),
                        send.refund().history(),
                        facts.contains("unapproved"),
                        facts.contains("disputed")))
                .isEqualTo(hold);
    }

    /** The payment is registered with 100 minor units of EUR. An empty amount means that the provider did not respond. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100 | nothing                    |                     |
            101 | nothing                    |                     |
                | nothing                    |                     | UNREACHABLE
                | disputed                   |                     | DISPUTED
            100 | USD                        |                     | PAYMENT_CURRENCY_MISMATCH
            100 | USD, disputed              | CAPTURED_LESS       | PAYMENT_CURRENCY_MISMATCH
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
    void payment_details_fetched_from_provider_can_block_refund(
            Long captured, String known, StopReason overruled, StopReason reason) {
        List<String> facts = List.of(known.split(", "));
        RefundCoverage refunds = facts.contains("lists it")
                ? RefundCoverage.CONTAINS_THIS_REFUND
                : facts.contains("unexplained") ? RefundCoverage.UNEXPLAINED : RefundCoverage.EXPLAINED;
        PaymentRead read = captured == null
                ? new PaymentRead.NoResponse(new ProviderOutcome.NotSent("timeout"))
                : new PaymentRead.Described(
                        new Money(captured, facts.contains("USD") ? "USD" : "EUR"),
                        facts.contains("seller") ? "a seller has the money" : null,
                        facts.contains("open at provider"),
                        refunds,
                        null,
                        facts.contains("seller") ? PaymentRead.Split.TRANSFER : PaymentRead.Split.NONE);

        Rejected rejection =
                SendRules.findReasonToStop(facts(facts, read, overruled == null ? Set.of() : Set.of(overruled)));

        assertThat(rejection == null ? null : rejection.reason()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nothing          | []
            disputed, hint 5 | [DISPUTED, EXTERNAL_MONEY_UNCONFIRMED]
            dashboard 15     | [POSSIBLE_DUPLICATE]
            lost 100         | [DISPUTE_LOST, EXCEEDS_REFUNDABLE, POSSIBLE_DUPLICATE]
            """)
    void payment_problems_that_block_refund_also_block_manual_payout(String known, String reasons) {
        PayoutFacts payout = payout(List.of(known.split(", ")), PaymentRead.NOT_READ, Set.of());

        assertThat(SendRules.findReasonsToStop(payout).stream()
                        .map(Rejected::reason)
                        .toList())
                .hasToString(reasons);
    }

    /** The provider has no lookup, and remembers a key for a month. */
    private static SendFacts facts(List<String> facts, PaymentRead read, Set<StopReason> overruled) {
        Instant longAgo = NOW.minus(Duration.ofDays(60));
        boolean wasSent = facts.contains("old key");
        var history = new RefundFacts(
                NextAction.SEND,
                wasSent ? longAgo : null,
                wasSent
                        ? List.of(new RefundFacts.Call(new Attempt(1), NextAction.SEND, longAgo, longAgo, null, null))
                        : List.of(),
                null,
                null,
                null);
        return new SendFacts(
                NOW,
                Archetype.WEBHOOK_ONLY.contract(),
                facts.contains("paused") ? "dispute_lost" : null,
                new SendFacts.Claim(NextAction.SEND, NOW, Instant.MAX, false),
                new SendFacts.Refund(history, facts.contains("unapproved"), facts.contains("proposal")),
                payout(facts, read, overruled));
    }

    private static PayoutFacts payout(List<String> facts, PaymentRead read, Set<StopReason> overruled) {
        PaymentBooks books = books(facts);
        return new PayoutFacts(
                books,
                books.refund(REFUND),
                facts.contains("disputed"),
                facts.contains("other under way"),
                read,
                overruled);
    }

    private static PaymentBooks books(List<String> facts) {
        List<Outflow> outflows = new ArrayList<>();
        long seenMinor = 0;
        for (String fact : facts) {
            if (fact.startsWith("seen ")) {
                seenMinor = amount(fact).minor();
            } else if (fact.matches("(dashboard|hint|lost|reversed|transfer) .*")) {
                outflows.add(outflow(outflows.size() + 1, fact));
            }
        }
        var refund = new PaymentBooks.Refund(
                REFUND,
                "this",
                30,
                Requester.SHOP,
                seenMinor,
                RefundState.RUNNING,
                false,
                false,
                null,
                false,
                false,
                null,
                Instant.EPOCH,
                null);
        return new PaymentBooks(
                CAPTURED,
                50,
                List.of(refund),
                outflows,
                PaymentBooks.SummedRefunds.NONE,
                facts.contains("contradicted") ? PaymentBooks.ReadState.AWAITED : PaymentBooks.ReadState.NOT_NEEDED);
    }

    /** Builds an outflow from a fact such as "dashboard 30" or "lost 100". */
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
        return new Outflow(
                id, kind, "re_" + id, null, false, amount(fact), status, ReportSource.EVENT, false, null, NOW, NOW);
    }

    /** Null if the fact has no number. */
    private static Money amount(String fact) {
        String digits = fact.replaceAll("\\D", "");
        return digits.isEmpty() ? null : new Money(Long.parseLong(digits), "EUR");
    }
}
