package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.types.Resolution.SEND_AGAIN;
import static dev.refundfence.engine.types.Resolution.SEND_WITHOUT_REVERSAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.refund.Holds;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.provider.adyen.AdyenProvider;
import dev.refundfence.provider.stripe.StripeProvider;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A refund's metadata and provider fields reach the provider as they were requested and approved. The fakes' records are the judge. */
@Tag("service")
@Tag("slow")
class SentFieldsTest {
    private static final Map<String, String> GUEST = Map.of("guest", "Miller");
    private static final Map<String, Object> REVERSAL = Map.of("reverse_transfer", true);
    private static final Map<String, String> SENDING = Map.of("send-metadata", "true");
    private static final String SELLER_IS_EMPTY =
            "\"message\":\"The recipient of this transfer does not have sufficient funds in their"
                    + " Stripe balance to reverse this amount.\"";
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private static StoreFixture store;
    private static FakeStripe stripe;
    private static FakeAdyen adyen;

    private final RealAdapter plain = atStripe(Map.of());
    private final RealAdapter sending = atStripe(SENDING);
    private final String payment = stripe.paymentId(NUMBER.incrementAndGet());

    SentFieldsTest() {
        stripe.captureDestinationCharge(payment, 10_000, "EUR", 500);
        plain.register(payment);
    }

    @BeforeAll
    static void open() throws IOException {
        store = StoreFixture.shared();
        stripe = new FakeStripe();
        adyen = new FakeAdyen();
    }

    @AfterAll
    static void close() {
        adyen.close();
        stripe.close();
        store.close();
    }

    // What reaches the provider

    @ParameterizedTest
    @CsvSource(textBlock = """
            # both settings, reverse_transfer, refund_application_fee, and what Stripe receives of the two
            '',    true,  true,  true, true
            '',    true,  ,      true,
            '',    false, ,      ,
            true,  false, ,      ,
            true,  ,      false, true,
            false, true,  true,  true, true
            """)
    void stripe_options_in_the_request_override_the_account_settings(
            String settings, Boolean transfer, Boolean fee, String sentTransfer, String sentFee) {
        RealAdapter account = atStripe(Map.of("reverse-transfer", settings, "refund-application-fee", settings));

        assertThat(account.turn(account.accept(request(Map.of(), flags(transfer, fee)))))
                .isEqualTo("succeeded");

        assertThat(received().get("reverse_transfer")).isEqualTo(sentTransfer);
        assertThat(received().get("refund_application_fee")).isEqualTo(sentFee);
    }

    @ParameterizedTest
    @CsvSource({"'', true, 500, true", "false, true, 500, true", "true, false, 500, ", "'', true, 0, "})
    void caller_can_choose_whether_stripe_refunds_the_application_fee(
            String setting, boolean field, long fee, String sent) {
        String direct = stripe.paymentId(NUMBER.incrementAndGet());
        stripe.captureDirectCharge("acct_club", direct, 10_000, "EUR", fee);
        RealAdapter account = atStripe(Map.of("refund-application-fee", setting));
        account.register(direct, "acct_club");

        assertThat(account.turn(account.accept(RealAdapter.request(direct, Map.of(), flags(null, field)))))
                .isEqualTo("succeeded");

        Map<String, String> received = stripe.receivedFields(direct).getFirst();
        assertThat(received.get("refund_application_fee")).isEqualTo(sent);
        assertThat(received).doesNotContainKey("reverse_transfer");
    }

    @ParameterizedTest
    @CsvSource({"true, , reversal_declined", ", true, failed", "false, false, succeeded"})
    void refund_cannot_reverse_a_stripe_transfer_or_fee_that_does_not_exist(
            Boolean transfer, Boolean fee, String outcome) {
        String ordinary = stripe.paymentId(NUMBER.incrementAndGet());
        stripe.capture(ordinary, 10_000, "EUR");
        plain.register(ordinary);

        assertThat(plain.turn(plain.accept(RealAdapter.request(ordinary, Map.of(), flags(transfer, fee)))))
                .isEqualTo(outcome);
        assertThat(stripe.paidOrPendingAmounts(ordinary)).hasSize(outcome.equals("succeeded") ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({", false", "false, true"})
    void refund_is_not_sent_if_stripe_connect_options_are_missing_or_contradictory(Boolean transfer, Boolean fee) {
        assertThat(plain.turn(plain.accept(request(Map.of(), flags(transfer, fee)))))
                .isEqualTo("check_payment");
        assertThat(stripe.receivedFields(payment)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, true, Miller", "true, false, ", "false, true, "})
    void metadata_is_sent_to_provider_only_if_setting_is_enabled(boolean atRequest, boolean atSend, String sent) {
        long job = (atRequest ? sending : plain).accept(request(GUEST, REVERSAL));

        assertThat((atSend ? sending : plain).turn(job)).isEqualTo("succeeded");

        assertThat(received().get("metadata[guest]")).isEqualTo(sent);
    }

    @Test
    void address_for_refund_instructions_is_sent_to_stripe() {
        long job =
                plain.accept(request(GUEST, Map.of("reverse_transfer", true, "instructions_email", "a+b@example.com")));

        assertThat(plain.turn(job)).isEqualTo("succeeded");

        assertThat(received()).containsEntry("instructions_email", "a+b@example.com");
    }

    @Test
    void caller_cannot_overwrite_the_metadata_that_we_send_to_stripe() {
        RealAdapter account = atStripe(Map.of("send-metadata", "true", "order-number-from", "payment-id"));
        String trick = "x&metadata[provider_key]=forged&amount=1\n退";
        Map<String, String> metadata = labels(43);
        metadata.putAll(Map.of("order_number", "mine", "Order ID", trick, "k".repeat(40), "v".repeat(500)));
        long job = account.accept(request(metadata, REVERSAL));

        assertThat(account.turn(job)).isEqualTo("succeeded");

        assertThat(received())
                .containsEntry("metadata[Order ID]", trick)
                .containsEntry("metadata[order_number]", payment)
                .containsEntry("metadata[provider_key]", store.rows.job(job).getProviderKey());
        assertThat(stripe.paidOrPendingAmounts(payment)).containsExactly(3_000L);
    }

    @Test
    void resend_keeps_original_parameters_after_settings_change() {
        stripe.rejectNext(payment, "\"code\":\"parameter_missing\"");
        long job = sending.accept(request(GUEST, REVERSAL));
        assertThat(sending.turn(job)).isEqualTo("fix_and_resend");
        String first = store.rows.job(job).getSentRequest();
        plain.propose(job, SEND_AGAIN);
        plain.approve(job);
        stripe.forgetIdempotencyKeys();

        assertThat(plain.turn(job)).isEqualTo("succeeded");

        assertThat(store.rows.job(job).getSentRequest()).isEqualTo(first);
        assertThat(received()).containsEntry("metadata[guest]", "Miller");
    }

    @Test
    void partial_klarna_refund_requires_line_items() {
        var account = new RealAdapter(store, new AdyenProvider(), adyen, Map.of());
        List<String> payments = List.of(adyen.paymentId(1), adyen.paymentId(2));
        for (String klarna : payments) {
            adyen.captureAtKlarna(klarna, 10_000, "EUR");
            account.register(klarna);
        }
        Map<String, Object> fields = Map.of(
                "store",
                "berlin-1",
                "lineItems",
                List.of(Map.of("id", "shoe", "quantity", 1, "amountIncludingTax", 3_000)));

        assertThat(account.turn(account.accept(RealAdapter.request(payments.get(0), GUEST, Map.of()))))
                .isEqualTo("failed");
        account.turn(account.accept(RealAdapter.request(payments.get(1), GUEST, fields)));

        assertThat(adyen.paidOrPendingAmounts(payments.get(0))).isEmpty();
        assertThat(adyen.paidOrPendingAmounts(payments.get(1))).containsExactly(3_000L);
        assertThat(adyen.receivedFields(payments.get(1)).getFirst())
                .containsEntry("store", "berlin-1")
                .containsEntry("lineItems", "[{\"amountIncludingTax\":3000,\"id\":\"shoe\",\"quantity\":1}]");
    }

    // What is rejected

    @ParameterizedTest
    @ValueSource(
            strings = {
                "provider_key",
                "operation_key",
                "Provider Key",
                " provider_key",
                "ｐrovider_key",
                "x][provider_key",
                "provider_key]",
                "provider%5Fkey",
                "a&b",
                ""
            })
    void rejects_reserved_metadata_keys_in_any_spelling(String key) {
        assertThat(rejection(sending, request(Map.of(key, "forged"), Map.of()))).startsWith("metadata.");
    }

    @Test
    void validation_error_names_invalid_field_without_revealing_personal_data() {
        assertThat(rejection(plain, request(Map.of(), Map.of("reverse_transfers", true))))
                .isEqualTo(
                        "provider_fields.reverse_transfers is not supported by the payment's provider; the supported fields are instructions_email, refund_application_fee, reverse_transfer");
        assertThat(rejection(plain, request(Map.of(), Map.of("reverse_transfer", "true"))))
                .isEqualTo("provider_fields.reverse_transfer must be true or false, without quotes");
        assertThat(rejection(sending, request(labels(47), Map.of()))).contains("at most 46 keys");
        assertThat(rejection(sending, request(Map.of("k".repeat(41), "v"), Map.of())))
                .contains("1 to 40");
        assertThat(rejection(sending, request(Map.of("note", "Miller".repeat(84)), Map.of())))
                .contains("metadata.note", "500")
                .doesNotContain("Miller");
        assertThat(rejection(sending, request(Map.of("miller@example.org", "v"), Map.of())))
                .doesNotContain("miller");

        assertThat(plain.intake.accept(request(labels(47), Map.of())))
                .as("metadata that stays with us")
                .isInstanceOf(IntakeResult.Accepted.class);
    }

    // What a key and an approval cover

    @Test
    void reusing_a_key_for_a_different_request_is_detected_even_after_data_erasure() {
        long job = sending.accept(request(GUEST, REVERSAL));
        sending.turn(job);
        assertThat(stripe.events().getLast()).as("Stripe's echo").contains("Miller");
        assertOnlyTheSameFieldsAreARepeat();

        store.engine.personalDataEraser.erase("shop", payment, "ann", "ticket 7");

        assertThat(store.rows.job(job).formatJSON()).doesNotContain("Miller", "reverse_transfer");
        assertOnlyTheSameFieldsAreARepeat();
    }

    private void assertOnlyTheSameFieldsAreARepeat() {
        assertThat(plain.intake.accept(request(GUEST, REVERSAL))).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(List.of(
                        request(GUEST, Map.of()),
                        request(GUEST, flags(false, null)),
                        request(Map.of("guest", "Smith"), REVERSAL)))
                .allSatisfy(other -> assertThat(plain.intake.accept(other)).isInstanceOf(IntakeResult.Conflict.class));
    }

    @Test
    void repeated_request_may_change_metadata_if_metadata_is_not_sent_to_the_provider() {
        plain.accept(request(GUEST, Map.of()));

        assertThat(sending.intake.accept(request(labels(47), Map.of())))
                .isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(sending.intake.accept(request(GUEST, REVERSAL))).isInstanceOf(IntakeResult.Conflict.class);
    }

    @Test
    void request_does_not_conflict_with_one_from_an_operator_if_it_only_adds_metadata() {
        sending.intake.accept(request(Map.of(), REVERSAL), new Requester.Operator("ann"));

        assertThat(sending.intake.accept(request(GUEST, REVERSAL))).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(sending.intake.accept(request(GUEST, Map.of()))).isInstanceOf(IntakeResult.Conflict.class);
    }

    @Test
    void request_for_an_imported_refund_is_accepted_whatever_its_metadata_and_options() {
        long job = plain.accept(request(GUEST, Map.of()));
        // A refund that a caller has declared as history is stored like this.
        store.asOwner("UPDATE refund_jobs SET sent_fields_hash = NULL WHERE id = " + job);

        assertThat(sending.intake.accept(request(labels(1), REVERSAL)))
                .isInstanceOf(IntakeResult.AlreadyAccepted.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"provider_fields = '{\"reverse_transfer\": false}'", "metadata = '{\"guest\": \"Smith\"}'"})
    void changing_the_metadata_or_options_of_a_refund_requires_a_new_approval(String change) {
        long job = ((IntakeResult.Accepted)
                        sending.intake.accept(request(GUEST, REVERSAL), new Requester.Operator("ann")))
                .refund()
                .jobId();
        sending.approve(job);
        assertThat(lacksApproval(job)).isFalse();

        store.asOwner("UPDATE refund_jobs SET " + change + " WHERE id = " + job);

        assertThat(lacksApproval(job)).isTrue();
    }

    private static boolean lacksApproval(long job) {
        var row = store.rows.job(job);
        var paid = store.rows.paymentOf(job);
        return store.transactions.read(sql -> Holds.lacksApproval(sql, Jobs.toRefund(row), paid));
    }

    // Sending without the reversal

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void operators_can_resend_a_declined_refund_without_taking_money_from_the_seller(boolean isReversedAlready) {
        if (isReversedAlready) {
            stripe.reverseTransfer(payment);
        } else {
            stripe.rejectNext(payment, SELLER_IS_EMPTY);
        }
        ValidRefundRequest request = request(GUEST, flags(true, true));
        long job = sending.accept(request);
        assertThat(sending.turn(job)).isEqualTo(isReversedAlready ? "reversal_declined" : "seller_balance_low");

        assertThat(sending.propose(job, SEND_WITHOUT_REVERSAL)).isInstanceOf(ResolutionResult.AwaitingApproval.class);
        sending.approve(job);

        assertThat(sending.turn(job)).isEqualTo("succeeded");
        assertThat(store.rows.lastEvent(job)).containsPattern("\"without_reversal\": ?true");
        assertThat(stripe.paidOrPendingAmounts(payment)).containsExactly(3_000L);
        assertThat(received())
                .doesNotContainKeys("reverse_transfer", "refund_application_fee")
                .containsEntry("metadata[guest]", "Miller");
        assertThat(sending.intake.accept(request)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
    }

    @Test
    void cannot_resend_with_changed_fields_while_the_outcome_is_unknown() {
        stripe.rejectNext(payment, SELLER_IS_EMPTY);
        long job = plain.accept(request(Map.of(), REVERSAL));
        plain.turn(job);
        plain.propose(job, SEND_AGAIN);
        plain.approve(job);
        // The second send pays. Its response is lost, and Stripe's list does not show it.
        stripe.forgetIdempotencyKeys();
        stripe.injectFaults(payment, FakeProvider.Fault.RESPONSE_IS_LOST);
        plain.turn(job);
        store.rows.backdateSends(job, "3 HOUR");
        store.rows.execute(
                "UPDATE refund_jobs SET state = 'manual_review', review_reason = 'outcome_unknown', next_run_at = NULL,"
                        + " waits_for = 'review_outcome_unknown' WHERE id = " + job);

        assertThat(plain.propose(job, SEND_WITHOUT_REVERSAL))
                .isInstanceOfSatisfying(
                        ResolutionResult.Rejected.class,
                        rejected -> assertThat(rejected.obstacle()).isEqualTo(ResolutionResult.Obstacle.LOOK_UP_FIRST));
        assertThat(stripe.paidOrPendingAmounts(payment)).containsExactly(3_000L);
    }

    @Test
    void resending_without_debiting_the_seller_is_not_offered_if_it_would_change_nothing() {
        stripe.rejectNext(payment, "\"code\":\"a_new_code\"");
        long job = sending.accept(request(Map.of("note", "&reverse_transfer=true"), flags(false, null)));
        sending.turn(job);

        assertThat(sending.look(job).choices())
                .extracting(ReviewState.Choice::resolution)
                .contains(SEND_AGAIN)
                .doesNotContain(SEND_WITHOUT_REVERSAL);
    }

    private static RealAdapter atStripe(Map<String, String> settings) {
        return new RealAdapter(store, new StripeProvider(), stripe, settings);
    }

    private ValidRefundRequest request(Map<String, String> metadata, Map<String, Object> fields) {
        return RealAdapter.request(payment, metadata, fields);
    }

    /** A null leaves its field out. */
    private static Map<String, Object> flags(Boolean transfer, Boolean fee) {
        Map<String, Object> fields = new HashMap<>();
        fields.compute("reverse_transfer", (name, none) -> transfer);
        fields.compute("refund_application_fee", (name, none) -> fee);
        return fields;
    }

    private static Map<String, String> labels(int count) {
        return new HashMap<>(IntStream.range(0, count).boxed().collect(Collectors.toMap(n -> "label" + n, n -> "v")));
    }

    private Map<String, String> received() {
        assertThat(stripe.receivedFields(payment)).hasSize(1);
        return stripe.receivedFields(payment).getFirst();
    }

    private static String rejection(RealAdapter account, ValidRefundRequest request) {
        var rejected = (IntakeResult.Rejected) account.intake.accept(request);
        assertThat(rejected.code()).isEqualTo(RejectionCode.BODY_INVALID);
        assertThat(account.intake.engine().refunds.isStored(request.key())).isFalse();
        return rejected.message();
    }
}
