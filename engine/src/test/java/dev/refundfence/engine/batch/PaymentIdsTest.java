package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.carrying;
import static dev.refundfence.engine.batch.BatchFixture.line;
import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.report.RefundQueries.RefundWithExtras;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A file registers a payment of 100.00 at a provider that cannot be asked, and the shop registers the same payment later. */
@Tag("service")
@Tag("mariadb")
class PaymentIdsTest {
    private static final String OK = "ok";
    private static final String CONFLICT = "payment_conflict";

    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    private final StoreFixture store = shop.store;
    // With the application's retries, because concurrent inserts of a payment have no common row to lock and may
    // deadlock.
    private final Engine engine =
            StoreFixture.builder(store.pool, shop.providers).build();
    private final Registrations registrations = engine.registrations;
    private final Refunds refunds = engine.refunds;

    @Test
    void payment_with_two_ids_has_one_refundable_balance() {
        payFromFile("debit-1", "debit-1");

        assertThat(register("order-1", "debit-1", 10_000)).isEqualTo(OK);

        assertThat(request("too-much", "order-1", 7_001)).isInstanceOf(IntakeResult.Rejected.class);
        assertThat(request("small", "order-1", 500)).isInstanceOf(IntakeResult.Accepted.class);
        assertThat(stored("order-1")).isEqualTo(stored("debit-1"));
        assertThat(stored("order-1").refundableMinor()).isEqualTo(6_500);
        assertThat(countPayments()).isOne();
    }

    @Test
    void repeated_request_is_recognized_even_if_it_uses_another_id_for_the_same_payment() {
        payFromFile("debit-1", "debit-1");
        register("order-1", "debit-1", 10_000);

        assertThat(request("ticket", "order-1", 3_000)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        shop.runAndSend();

        assertThat(shop.sends()).isOne();
    }

    @Test
    void refund_is_not_paid_twice_when_its_payment_is_known_by_two_ids() {
        payFromFile("debit-1", "debit-1");
        register("order-1", "debit-1", 10_000);

        assertThat(request("again", "order-1", 3_000)).isInstanceOf(IntakeResult.Accepted.class);
        shop.runAndSend();

        assertThat(shop.sends()).isOne();
    }

    @Test
    void refund_request_can_give_an_existing_payment_an_additional_id() {
        payFromFile("debit-1", "debit-1");

        refunds.request(
                new ValidRefundRequest(
                        BatchFixture.key("rest"),
                        "order-1",
                        euros(7_000),
                        ValidRefundRequest.Extras.NONE,
                        payment("order-1", "debit-1", euros(10_000)),
                        false,
                        null),
                RequestSource.HTTP);
        shop.runAndSend();

        assertThat(shop.payouts("rest")).isOne();
        assertThat(stored("order-1").refundableMinor()).isZero();
    }

    @Test
    void refunds_and_chargebacks_reduce_the_balance_whichever_payment_id_they_use() {
        payFromFile("debit-1", "debit-1");
        var voucher = new EarlierRefund(1_000, null, null, null, true);
        var at = new ValidPaymentRequest.ProviderRef(LEDGER, null, "debit-1");

        assertThat(code(registrations.register(
                        new ValidPaymentRequest(SHOP, "order-1", at, euros(10_000), List.of(voucher)))))
                .isEqualTo(OK);
        store.disputes.reportLoss(SHOP, "order-1", "dispute-1", 2_000L, false);

        assertThat(stored("debit-1").refundableMinor()).isEqualTo(4_000);
        assertThat(eventPayloads("external.recorded"))
                .isNotEmpty()
                .allMatch(event -> event.matches(".*\"second_payment_id\": ?\"order-1\".*"));
    }

    @Test
    void search_finds_all_refunds_of_a_payment_that_has_two_ids() {
        payFromFile("debit-1", "debit-1");
        register("order-1", "debit-1", 10_000);
        request("small", "order-1", 500);

        assertThat(store.engine
                        .refundSearch
                        .page(Scope.ALL, RefundFilter.ofPayment(SHOP, "order-1"), null, 10)
                        .items())
                .extracting(RefundWithExtras::secondPaymentId)
                .containsExactly("order-1", "order-1");
        assertThat(eventPayloads("refund.accepted").getLast()).contains("debit-1", "second_payment_id", "order-1");
    }

    @Test
    void payment_cannot_have_more_than_two_ids() {
        payFromFile("debit-1", "debit-1");
        register("order-1", "debit-1", 10_000);

        assertThat(register("order-2", "debit-1", 10_000)).isEqualTo(CONFLICT);
    }

    @Test
    void one_id_cannot_identify_two_payments() {
        payFromFile("A-1", "debit-1");
        register("debit-2", "debit-2", 10_000);
        register("order-1", "debit-1", 10_000);

        assertThat(List.of(
                        register("order-1", "debit-2", 10_000),
                        register("order-1", "debit-3", 10_000),
                        register("A-1", "debit-2", 10_000),
                        register("A-1", "debit-3", 10_000)))
                .containsOnly(CONFLICT);
    }

    @Test
    void only_the_caller_that_owns_a_payment_can_add_an_id_to_it() {
        payFromFile("debit-1", "debit-1");
        var at = new Payment.ProviderRef(LEDGER, ACCOUNT, "debit-1");

        assertThat(code(store.paymentIntake.register(new Payment(new Caller("other"), "mine", at, euros(10_000)))))
                .isEqualTo(CONFLICT);
        assertThat(stored("debit-1").secondId()).isNull();
    }

    @Test
    void amount_of_a_payment_with_two_ids_can_be_corrected() {
        register("debit-1", "debit-1", 10_000);
        register("order-1", "debit-1", 10_000);

        assertThat(code(engine.paymentCorrections.correct(payment("order-1", "debit-2", euros(10_000)))))
                .isEqualTo(CONFLICT);
        assertThat(code(engine.paymentCorrections.correct(payment("order-1", "debit-1", euros(5_000)))))
                .isEqualTo(OK);
        assertThat(stored("debit-1").refundableMinor()).isEqualTo(5_000);
    }

    @RepeatedTest(5)
    void only_one_of_two_concurrently_added_payment_ids_is_accepted() {
        register("debit-1", "debit-1", 10_000);

        assertThat(together(() -> register("order-1", "debit-1", 10_000), () -> register("order-2", "debit-1", 10_000)))
                .containsExactlyInAnyOrder(OK, CONFLICT);
    }

    @RepeatedTest(5)
    void two_payments_registered_concurrently_cannot_get_same_id() {
        register("debit-1", "debit-1", 10_000);

        assertThat(together(() -> register("order-1", "debit-1", 10_000), () -> register("order-1", "debit-2", 10_000)))
                .containsExactlyInAnyOrder(OK, CONFLICT);
    }

    @RepeatedTest(5)
    void concurrent_identical_registrations_both_succeed() {
        register("debit-1", "debit-1", 10_000);
        Callable<String> registration = () -> register("order-1", "debit-1", 10_000);

        assertThat(together(registration, registration)).containsExactly(OK, OK);
        assertThat(countPayments()).isOne();
    }

    @Test
    void giving_a_payment_an_additional_id_does_not_block_its_batch_refund() {
        shop.approved(List.of(carrying("ticket", "debit-1", "debit-1", 3_000L)));
        register("order-1", "debit-1", 10_000);

        shop.runAndSend();

        assertThat(shop.payouts("ticket")).isOne();
        assertThat(stored("order-1").refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void cancelled_refund_cannot_be_uploaded_again_under_a_different_payment_id() {
        var keys = new OperationKeyGenerator("Late show");
        String key = keys.keyOf(LEDGER, "debit-1", null).value();
        shop.approved(List.of(carrying(key, "debit-1", "debit-1", 3_000L)));
        store.cancel(BatchFixture.key(key));
        register("order-1", "debit-1", 10_000);

        long id = shop.checked(ANN, List.of(line(keys.keyOf("", "order-1", null).value(), "order-1", 3_000L)));

        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly(LineResult.OTHER_LINE_WITHDRAWN);
    }

    @Test
    void batch_cannot_over_refund_a_payment_by_listing_it_under_two_ids() {
        payFromFile("debit-1", "debit-1");
        register("order-1", "debit-1", 10_000);

        long id = shop.checked(ANN, List.of(line("a", "order-1", 6_500L), line("b", "debit-1", 501L)));

        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly(null, "exceeds_refundable");
    }

    @Test
    void payment_amount_imported_from_a_csv_can_be_lowered_only_once() {
        payFromFile("order-1", "debit-1");

        register("order-1", "debit-1", 4_500);
        register("order-1", "debit-1", 4_000);

        assertThat(stored("order-1").payment().captured()).isEqualTo(euros(4_500));
    }

    @Test
    void batch_needs_attention_if_the_customer_turns_out_to_be_owed_more() {
        shop.approved(List.of(carrying("ticket", "order-1", "debit-1", null)));
        shop.runAndSend();

        long topUp = shop.approved(List.of(line("top-up", "order-1", 2_500L)));
        register("order-1", "debit-1", 12_500);
        long corrected = shop.approved(List.of(line("ticket", "order-1", null)));
        shop.runAndSend();

        assertThat(shop.batch(topUp).unhandledLines()).isOne();
        assertThat(shop.batch(corrected).unhandledLines()).isOne();
    }

    @Test
    void registering_a_payment_again_does_not_lower_an_amount_confirmed_by_the_provider() {
        var at = new Payment.ProviderRef(LEDGER, ACCOUNT, "debit-1");
        store.paymentIntake.registerIfUnknown(new Payment(SHOP, "A-1", at, euros(10_000)), false);

        assertThat(register("order-1", "debit-1", 4_500)).isEqualTo(OK);

        assertThat(stored("order-1").payment().captured()).isEqualTo(euros(10_000));
    }

    @Test
    void currency_can_be_corrected_before_first_send() {
        submitFromFile("order-1", "debit-1");
        store.cancel(BatchFixture.key("ticket"));
        var dollars = new Money(9_000, "USD");

        registrations.register(payment("order-1", "debit-1", dollars));

        assertThat(stored("order-1").payment().captured()).isEqualTo(dollars);
    }

    @Test
    void wrong_provider_payment_id_can_be_corrected_once_the_refund_is_cancelled() {
        submitFromFile("order-1", "debit-9");
        assertThat(register("order-1", "debit-1", 10_000)).isEqualTo(CONFLICT);
        store.cancel(BatchFixture.key("ticket"));

        assertThat(register("order-1", "debit-1", 10_000)).isEqualTo(OK);

        assertThat(stored("order-1").payment().providerRef().providerPaymentId())
                .isEqualTo("debit-1");
    }

    @Test
    void provider_id_and_currency_of_refunded_payment_cannot_be_changed() {
        payFromFile("order-1", "debit-9");

        assertThat(register("order-1", "debit-1", 10_000)).isEqualTo(CONFLICT);
        assertThat(code(registrations.register(payment("order-1", "debit-9", new Money(10_000, "USD")))))
                .isEqualTo(CONFLICT);
    }

    @Test
    void csv_may_prefix_a_payment_id_with_a_hash_sign() {
        register("1001", "debit-1", 10_000);
        register("1002", "debit-2", 10_000);
        register("#1002", "debit-3", 10_000);

        shop.approved(List.of(line("a", "#1001", 1_000L), line("b", "#1002", 2_000L)));
        shop.runAndSend();

        assertThat(shop.sends()).isEqualTo(2);
        assertThat(List.of(stored("1001"), stored("1002"), stored("#1002")))
                .extracting(StoredPayment::refundedMinor)
                .containsExactly(1_000L, 0L, 2_000L);
    }

    @Test
    void adding_a_hash_sign_to_a_payment_id_does_not_cause_a_duplicate_refund() {
        register("1001", "debit-1", 10_000);
        var keys = new OperationKeyGenerator("Late show");
        shop.approved(List.of(line(keys.keyOf("", "#1001", null).value(), "#1001", 1_000L)));
        shop.runAndSend();

        long second =
                shop.checked(ANN, List.of(line(keys.keyOf("", "1001", null).value(), "1001", 1_000L)));

        assertThat(shop.sends()).isOne();
        assertThat(shop.lines(second)).extracting(LineResult::verdict).containsExactly(LineVerdict.KNOWN);
    }

    /** The file's refund of 30.00 is accepted under the key "ticket", and not sent yet. */
    private void submitFromFile(String paymentId, String providerPaymentId) {
        shop.approved(List.of(carrying("ticket", paymentId, providerPaymentId, 3_000L)));
        shop.runWithoutSends();
    }

    private void payFromFile(String paymentId, String providerPaymentId) {
        submitFromFile(paymentId, providerPaymentId);
        shop.runAndSend();
        assertThat(shop.payouts("ticket")).isOne();
    }

    private String register(String paymentId, String providerPaymentId, long capturedMinor) {
        return code(registrations.register(payment(paymentId, providerPaymentId, euros(capturedMinor))));
    }

    private static String code(RegistrationResult answer) {
        return answer instanceof RegistrationResult.Rejected rejected
                ? rejected.code().word()
                : OK;
    }

    private static ValidPaymentRequest payment(String paymentId, String providerPaymentId, Money captured) {
        return new ValidPaymentRequest(
                SHOP, paymentId, new ValidPaymentRequest.ProviderRef(LEDGER, null, providerPaymentId), captured);
    }

    private IntakeResult request(String key, String paymentId, long minor) {
        return refunds.request(StoreFixture.request(key, paymentId, euros(minor)), RequestSource.HTTP);
    }

    private StoredPayment stored(String paymentId) {
        return store.payments.find(SHOP, paymentId).orElseThrow();
    }

    private int countPayments() {
        return store.transactions.read(sql -> sql.fetchCount(PAYMENTS));
    }

    private List<String> eventPayloads(String type) {
        return store.transactions.read(sql -> sql.selectFrom(OUTBOX_EVENTS)
                .where(OUTBOX_EVENTS.TYPE.eq(type))
                .orderBy(OUTBOX_EVENTS.ID)
                .fetch(OUTBOX_EVENTS.PAYLOAD));
    }

    private static List<String> together(Callable<String> one, Callable<String> other) {
        return Concurrently.run(List.of(one, other));
    }

    private static Money euros(long minor) {
        return new Money(minor, "EUR");
    }
}
