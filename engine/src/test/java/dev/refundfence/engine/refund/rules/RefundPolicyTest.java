package dev.refundfence.engine.refund.rules;

import static dev.refundfence.provider.ProviderContract.Resend.EXECUTES_FAILED_AGAIN;
import static dev.refundfence.provider.ProviderContract.Resend.NO_KEY;
import static dev.refundfence.provider.ProviderContract.Resend.NO_PROMISE;
import static dev.refundfence.provider.ProviderContract.Resend.REPLAYS_EVERY_RESPONSE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.refund.rules.Decision.Reschedule;
import dev.refundfence.engine.refund.rules.PolicyRow.Example;
import dev.refundfence.engine.refund.rules.PolicyRow.Given;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests every rule of the policy and its boundaries, with the examples in {@link PolicyRow}. */
class RefundPolicyTest {

    @ParameterizedTest
    @MethodSource("dev.refundfence.engine.refund.rules.PolicyRow#all")
    void policy_decides_each_example_as_documented(Example example) {
        assertThat(decide(example.given())).isEqualTo(example.decision());
        assertThat(example.decision()).startsWith(example.row().decision);
    }

    @ParameterizedTest
    @EnumSource
    void every_rule_has_uniquely_named_examples(PolicyRow row) {
        assertThat(row.examples()).isNotEmpty().extracting(Example::name).doesNotHaveDuplicates();
    }

    @Test
    void every_review_reason_has_a_rule() {
        // DataLossReview starts that review without the policy.
        assertThat(EnumSet.complementOf(EnumSet.of(ReviewReason.DATA_LOSS)).stream()
                        .map(reason -> "review " + reason.word()))
                .isSubsetOf(
                        Stream.of(PolicyRow.values()).map(row -> row.decision).toList());
    }

    @Test
    void pending_refund_keeps_the_id_that_the_provider_assigned() {
        RefundFacts facts = CallHistory.of("send 0 pending").facts();

        Decision decision = RefundPolicy.decide(facts, outcome("pending"), Contracts.USUAL, CallHistory.at(1));

        assertThat(((Reschedule) decision).why().providerRefundId()).isEqualTo("re_1");
    }

    @Test
    void pending_refund_is_polled_less_often_if_provider_sends_webhooks() {
        var contract =
                Contracts.USUAL.with(Contracts.TIME_LIMITS.withWebhookFallbackPolling(List.of(Duration.ofHours(7))));

        Decision decision = RefundPolicy.decide(
                CallHistory.of("send 0 pending").facts(), outcome("pending"), contract, CallHistory.at(1));

        assertThat(((Reschedule) decision).after()).isEqualTo(Duration.ofHours(7));
    }

    private static String decide(Given given) {
        return brief(RefundPolicy.decide(
                CallHistory.of(given.history()).facts(),
                outcome(given.outcome()),
                contract(given.contract()),
                CallHistory.at(given.now())));
    }

    private static ProviderContract contract(String name) {
        return switch (name) {
            case "usual" -> Contracts.USUAL;
            case "replays-all" -> Contracts.resending(REPLAYS_EVERY_RESPONSE);
            case "retries-failed" -> Contracts.resending(EXECUTES_FAILED_AGAIN);
            case "no-guarantee" -> Contracts.resending(NO_PROMISE);
            case "keyless" ->
                Contracts.USUAL.with(new KeyPromise(Alphabet.LETTERS_AND_DIGITS, 52, Duration.ZERO, NO_KEY));
            case "three-lookups" -> Contracts.THRICE;
            case "by-id" -> Contracts.BY_ID_ONLY;
            case "no-lookup-no-guarantee" ->
                Contracts.resending(ProviderContract.Resend.NO_PROMISE).with(ProviderContract.LookupPromise.NONE);
            case "no-lookup" -> Contracts.WITHOUT_LOOKUP;
            default -> throw new IllegalArgumentException("unknown contract: " + name);
        };
    }

    private static ProviderOutcome outcome(String words) {
        return switch (words) {
            case "succeeded" -> new Succeeded("re_1");
            case "pending" -> new Pending("re_1", "processing");
            case "failed" -> new Failed("re_1", "account_closed");
            case "no_money" -> new Declined("low", ReviewReason.INSUFFICIENT_BALANCE, false);
            case "replayed" -> new Declined("low", ReviewReason.INSUFFICIENT_BALANCE, true);
            case "for_dispute" -> new Declined("charge_disputed", ReviewReason.PAYMENT_DISPUTED, false);
            case "for_now" -> new Declined("wrong_account", ReviewReason.FIX_AND_RESEND, false);
            case "reversal" -> new Declined("transfer_already_reversed", ReviewReason.REVERSAL_DECLINED, false);
            case "unclear" -> new Declined("new_code", ReviewReason.DECLINE_UNCLEAR, false);
            case "queued" -> new Pending("re_1", "queued", true);
            case "awaits_approval" -> Pending.AWAITS_APPROVAL;
            case "failed_low" -> new Failed("re_1", "low", ReviewReason.INSUFFICIENT_BALANCE);
            case "declined" -> new Declined("card_closed");
            case "not_sent" -> new NotSent("connect_refused");
            case "invalid" -> new NotSent(StopReason.REQUEST_INVALID);
            case "disputed" -> new NotSent(StopReason.DISPUTED);
            case "proposal" -> new NotSent(StopReason.DECISION_UNAPPROVED);
            case "lost" -> new NotSent(StopReason.DISPUTE_LOST);
            case "duplicate" -> new NotSent(StopReason.POSSIBLE_DUPLICATE);
            case "exceeds" -> new NotSent(StopReason.EXCEEDS_REFUNDABLE);
            case "currency" -> new NotSent(StopReason.PAYMENT_CURRENCY_MISMATCH);
            case "less" -> new NotSent(StopReason.CAPTURED_LESS);
            case "unsupported" -> new NotSent(StopReason.PAYMENT_UNSUPPORTED);
            case "failed_early" -> new Failed("re_1", "early", ReviewReason.NOT_CAPTURED);
            case "too_early" -> new Declined("early", ReviewReason.NOT_CAPTURED, false);
            case "seller_low" -> new Declined("low", ReviewReason.SELLER_BALANCE_LOW, false);
            case "not_captured", "seller_disconnected", "capture_ended" -> new NotSent(StopReason.of(words));
            case "no_payment" -> new NotSent(StopReason.PAYMENT_NOT_FOUND);
            case "not_found" -> new NotFound("by key");
            case "ambiguous" -> new Ambiguous(List.of("re_1", "re_2"));
            case "mismatch" -> new Mismatch("amount");
            case "unknown" -> new Unknown("timeout");
            default -> new NotSent("429", Duration.ofSeconds(Long.parseLong(words.replace("wait ", ""))));
        };
    }

    private static String brief(Decision decision) {
        return switch (decision) {
            case Decision.Complete complete -> "complete " + complete.providerRefundId();
            case Reschedule next -> "reschedule " + next.next().word() + " " + seconds(next.after());
            case Decision.Fail fail -> "fail " + fail.code();
            case Decision.PaidByChargeback paid -> "paid another way";
            case Decision.ManualReview review -> "review " + review.reason().word();
        };
    }

    private static String seconds(Duration wait) {
        return wait.toMillis() / 1000.0 + "s";
    }

    @ParameterizedTest
    @CsvSource({
        "not_sent, 'claim-send 0, claim-send 899990, claim-send 900000'",
        "not_found, 'claim-send 0, claim-send 899990, lookup 900000 not_found'"
    })
    void time_while_provider_is_paused_does_not_count_toward_retry_deadline(String outcomeWord, String history) {
        CallHistory calls = CallHistory.of(history);
        ProviderOutcome outcome = outcome(outcomeWord);
        assertThat(RefundPolicy.decide(calls.facts(), outcome, Contracts.USUAL, CallHistory.at(900_001)))
                .isInstanceOf(Decision.ManualReview.class);
        assertThat(RefundPolicy.decide(
                        calls.facts(CallHistory.at(899_000)), outcome, Contracts.USUAL, CallHistory.at(900_001)))
                .isInstanceOf(Reschedule.class);
    }

    @ParameterizedTest
    @CsvSource({
        "send 0 unknown, REPLAYS_ACCEPTED, true",
        "send 0 -, REPLAYS_ACCEPTED, true",
        "send 0 not_sent, REPLAYS_ACCEPTED, false",
        "claim-send 0, REPLAYS_ACCEPTED, false",
        "send 0 declined, REPLAYS_ACCEPTED, false",
        "send 0 declined, REPLAYS_EVERY_RESPONSE, true"
    })
    void idempotency_key_expiry_matters_only_if_refund_may_have_been_paid(
            String history, Resend resend, boolean mayHavePaid) {
        ProviderContract contract = Contracts.resending(resend);
        RefundFacts facts = CallHistory.of(history).facts();
        Instant end = CallHistory.START.plus(contract.resendWindow());

        assertThat(facts.isKeyTooOld(contract, end.minusNanos(1000))).isFalse();
        assertThat(facts.isKeyTooOld(contract, end)).isEqualTo(mayHavePaid);
    }
}
