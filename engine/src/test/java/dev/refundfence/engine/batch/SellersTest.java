package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.LowBalances;
import dev.refundfence.engine.dispatch.LowBalances.LowBalance;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.evidence.WebhookInbox;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.refund.Holds;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.report.BacklogCounts;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.fake.FakeProvider.Fault;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.stripe.StripeProvider;
import dev.refundfence.provider.testkit.TestAccount;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stripe's real adapter and its fake, with direct charges. The club has pi_1 to pi_8, and the band pi_9 to pi_14. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class SellersTest {

    private static final String CLUB = "acct_club";
    private static final String BAND = "acct_band";
    private static final Money CAPTURED = new Money(10_000, "EUR");

    @AutoClose
    private final FakeStripe stripe = new FakeStripe();

    @AutoClose
    private final BatchFixture fixture = new BatchFixture();

    private final StoreFixture store = fixture.store;
    private final ProviderGateway gateway = new TestAccount(
                    new StripeProvider(),
                    stripe.address(),
                    Map.of("api-key", "sk_test_fake", "reverse-transfer", "true", "refund-application-fee", "true"))
            .gateway();
    private final Engine engine = store.engine(gateway);
    private final Registrations registrations = engine.registrations;
    private final LowBalances lowBalances = store.engine.lowBalances;

    SellersTest() throws IOException {
        fixture.providers = new Providers(Map.of(LEDGER, gateway));
        // The rules reckon with short timeouts, so that no call could outlast the fixture's lease.
        Duration second = Duration.ofSeconds(1);
        fixture.sendTo(gateway, gateway.contract().with(new ProviderContract.HttpLimits(second, second, 1)));
        IntStream.rangeClosed(1, 14).forEach(n -> stripe.captureDirectCharge(sellerOf(n), "pi_" + n, 10_000, "EUR", 0));
    }

    @ParameterizedTest
    @CsvSource({
        "acct_band, seller: acct_band has no payment",
        "acct_typo, seller: acct_typo is not connected",
        "club, seller must be the ID of a Stripe connected account"
    })
    void error_for_invalid_seller_says_which_field_to_fix(String seller, String message) {
        assertThat(rejection(registrations.register(payment(1, seller)))).startsWith(message);
        assertThat(store.payments.find(SHOP, "order-1")).isEmpty();
    }

    @Test
    void payment_with_seller_is_rejected_if_provider_lacks_marketplace_support() {
        var withoutSellers = store.engine.registrations;

        assertThat(rejection(withoutSellers.register(payment(1, CLUB))))
                .isEqualTo("seller: ledger does not support sellers. Omit the field");
    }

    @Test
    void correcting_wrong_seller_unblocks_refund() {
        stripe.failAtGateway(request -> true);
        assertThat(ask(1, BAND)).isInstanceOf(IntakeResult.Accepted.class);
        stripe.failAtGateway(request -> false);
        fixture.runAndSend();
        assertThat(store.rows.job(job(1)).getPendingReason()).contains("correct the seller");

        assertThat(engine.paymentCorrections.correct(payment(1, CLUB)))
                .isInstanceOf(RegistrationResult.AlreadyRegistered.class);
        fixture.runAndSend();

        assertThat(stripe.paidOrPendingAmounts("pi_1")).containsExactly(1_500L);
        assertThat(ask(1, BAND))
                .as("a late repeat of the first request")
                .isInstanceOf(IntakeResult.AlreadyAccepted.class);
    }

    @Test
    void seller_cannot_change_after_refund_is_sent() {
        stripe.simulateLowBalance("pi_1");
        ask(1, CLUB);
        fixture.runAndSend();

        assertThat(ask(1, CLUB)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(ask(1, BAND)).isInstanceOf(IntakeResult.Conflict.class);
        assertThat(rejection(registrations.register(payment(1, null))))
                .startsWith("seller: the payment is registered with acct_club");
        assertThat(rejection(engine.paymentCorrections.correct(payment(1, null))))
                .startsWith("seller: a refund of this payment was sent");
    }

    @Test
    void changing_the_seller_of_a_payment_invalidates_the_approval_of_its_refund() {
        ask(1, null);
        var refund = Jobs.toRefund(store.rows.job(job(1)));
        String without = Holds.approvalDigest(refund, store.rows.paymentOf(job(1)));

        engine.paymentCorrections.correct(payment(1, CLUB));

        assertThat(Holds.approvalDigest(refund, store.rows.paymentOf(job(1)))).isNotEqualTo(without);
    }

    @Test
    void registering_a_payment_counts_refunds_already_made_in_the_seller_account() {
        stripe.refundInDashboard("pi_1", 3_000);
        var earlier = new EarlierRefund(3_000, null, stripe.refundIds("pi_1").getFirst(), null);

        registrations.register(
                new ValidPaymentRequest(SHOP, "order-1", payment(1, CLUB).providerRef(), CAPTURED, List.of(earlier)));

        assertThat(store.payments.find(SHOP, "order-1").orElseThrow().refundableMinor())
                .isEqualTo(7_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"disconnects", "has its refunds queued", "has its refunds rejected"})
    void problem_with_one_seller_does_not_block_refunds_for_other_sellers(String trouble) {
        long batch = fixture.approved(lines());
        switch (trouble) {
            case "disconnects" -> stripe.disconnect(CLUB);
            case "has its refunds queued" -> stripe.emptySellerBalance(CLUB);
            default -> IntStream.rangeClosed(1, 8).forEach(n -> stripe.simulateLowBalance("pi_" + n));
        }

        fixture.runAndSend();

        assertThat(fixture.lines(batch)).extracting(LineResult::outcome).satisfies(outcomes -> {
            assertThat(outcomes.subList(0, 8)).allMatch(LineResult.Outcome.NEEDS_PERSON::equals);
            assertThat(outcomes.subList(8, 14)).allMatch(LineResult.Outcome.PAID::equals);
        });
        assertThat(fixture.batch(batch).state()).isEqualTo(BatchState.RUNNING);
        assertThat(fixture.controls.get(LEDGER).sendsPaused()).isFalse();
        assertThat(store.engine.workList.totals(Scope.ALL))
                .extracting(WorkList.Total::cause, WorkList.Total::count)
                .containsExactly(
                        tuple(trouble.equals("disconnects") ? "seller_disconnected" : "seller_balance_low", 8));

        stripe.reconnect(CLUB);
        stripe.topUpSeller(CLUB);
        reportTopUp();
        makeAllDue();
        assertThat(fixture.batch(batch).state()).isEqualTo(BatchState.FINISHED);
        IntStream.rangeClosed(1, 14)
                .forEach(n -> assertThat(stripe.paidOrPendingAmounts("pi_" + n)).containsExactly(1_500L));
    }

    @Test
    void preview_immediately_rejects_batch_lines_of_disconnected_seller() {
        stripe.showBalance(1, "EUR");
        stripe.disconnect(CLUB);

        long batch = fixture.checked(BatchFixture.CALLER, lines());

        assertThat(fixture.lines(batch))
                .filteredOn(line -> line.verdict().isPayable())
                .hasSize(6);
        assertThat(store.transactions.<List<BatchReports.Total>>read(
                        sql -> BatchRows.totals(BatchRows.lock(sql, batch))))
                .singleElement()
                .extracting(BatchReports.Total::balanceMinor)
                .isNull();
    }

    @Test
    void rejects_batch_line_if_seller_changed_after_preview() {
        registrations.register(payment(1, CLUB));
        long batch = fixture.approved(lines().subList(0, 1));
        engine.paymentCorrections.correct(payment(1, null));

        fixture.runAndSend();

        assertThat(fixture.lines(batch)).extracting(LineResult::outcome).containsExactly(LineResult.Outcome.REJECTED);
    }

    @Test
    void refund_with_unknown_outcome_stays_open_while_seller_is_disconnected() {
        ask(1, CLUB);
        stripe.injectFaults("pi_1", Fault.RESPONSE_IS_LOST);
        fixture.runAndSend();
        stripe.disconnect(CLUB);

        makeAllDue();

        assertThat(store.rows.job(job(1)).getWaitsFor().word()).isEqualTo("seller_disconnected");
        assertThat(store.cancel(BatchFixture.key("k-1"))).isInstanceOf(CancellationResult.AlreadySent.class);
        stripe.reconnect(CLUB);
        makeAllDue();
        assertThat(store.rows.job(job(1)).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(stripe.paidOrPendingAmounts("pi_1")).containsExactly(1_500L);
    }

    @Test
    void refund_needs_review_after_waiting_seven_days_for_a_disconnected_seller() {
        stripe.emptySellerBalance(CLUB);
        ask(1, CLUB);
        fixture.runAndSend();
        stripe.disconnect(CLUB);

        makeAllDue();
        store.asOwner("UPDATE provider_controls SET changed_at = changed_at - INTERVAL 8 DAY");
        store.asOwner(
                "UPDATE refund_jobs SET created_at = created_at - INTERVAL 6 DAY, waiting_since = waiting_since - INTERVAL 6 DAY");
        makeAllDue();

        assertThat(store.rows.job(job(1)).getWaitsFor().word()).isEqualTo("seller_disconnected");
        assertThat(store.rows.job(job(1)).getPendingReason()).contains("seller_disconnected");
        BacklogCounts.Backlog backlog = store.engine.backlogCounts.read();
        assertThat(backlog.oldestAgeSeconds()).containsEntry(LEDGER, 0L);
        assertThat(Duration.ofSeconds(backlog.longestSellerWaitSeconds()).toDays())
                .isEqualTo(6);

        store.asOwner("UPDATE refund_jobs SET waiting_since = waiting_since - INTERVAL 1 DAY");
        makeAllDue();
        assertThat(store.rows.job(job(1)).getWaitsFor().word()).isEqualTo("review_outcome_unknown");
    }

    @Test
    void rejected_request_can_be_repeated_once_the_seller_reconnects() {
        registrations.register(payment(1, CLUB));
        stripe.disconnect(CLUB);
        assertThat(askForAll()).hasFieldOrPropertyWithValue("code", RejectionCode.PROVIDER_UNAVAILABLE);

        stripe.reconnect(CLUB);
        assertThat(askForAll()).isInstanceOf(IntakeResult.Accepted.class);
    }

    @Test
    void full_refund_is_blocked_while_the_refunded_total_at_stripe_omits_our_refund() {
        ask(1, CLUB);
        fixture.runAndSend();
        stripe.hideAmountRefunded("pi_1");
        var line = new BatchLine.Request(new OperationKey("rest"), "order-1", null, "EUR", null, null, Map.of());

        assertThat(askForAll()).hasFieldOrPropertyWithValue("code", RejectionCode.BALANCE_RESERVED);
        assertThat(fixture.lines(fixture.checked(BatchFixture.CALLER, List.of(line))))
                .extracting(LineResult::code)
                .containsExactly("balance_reserved");

        store.asOwner("UPDATE outflows SET counted_at = counted_at - INTERVAL 25 HOUR");
        assertThat(askForAll()).isInstanceOf(IntakeResult.Accepted.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"was disputed", "is partly captured", "lists its released rest", "is ordinary"})
    void full_refund_is_blocked_while_stripe_reports_inconsistent_refund_amounts(String charge) {
        switch (charge) {
            case "was disputed" -> stripe.dispute("pi_1", "won");
            case "is partly captured" -> stripe.captureFirstPart("pi_1", 10_000, 14_000, "EUR");
            case "lists its released rest" -> stripe.capturePartWithRestAsRefund("pi_1", 10_000, 4_000, "EUR");
            default -> stripe.capture("pi_1", 10_000, "EUR");
        }
        stripe.refundInDashboard("pi_1", 500);
        stripe.refundInDashboard("pi_1", 2_500);
        stripe.leaveOutOfAmountRefunded("pi_1", 2_500);

        assertThat(checkLineForAll("unregistered").code()).isEqualTo("balance_reserved");
        registrations.register(payment(1, CLUB));
        assertThat(askForAll()).hasFieldOrPropertyWithValue("code", RejectionCode.BALANCE_RESERVED);
        assertThat(checkLineForAll("registered").code()).isEqualTo("balance_reserved");

        stripe.leaveOutOfAmountRefunded("pi_1", 0);
        assertThat(askForAll()).isInstanceOf(IntakeResult.Accepted.class);
    }

    @ParameterizedTest
    @CsvSource({"23, true", "25, false"})
    void wrong_refunded_total_at_stripe_blocks_a_full_refund_for_at_most_a_day(int hours, boolean isUndecided) {
        stripe.capture("pi_1", 10_000, "EUR");
        stripe.refundByOtherSystemAgo("pi_1", 500, Duration.ofDays(3));
        stripe.refundByOtherSystemAgo("pi_1", 2_500, Duration.ofHours(hours));
        stripe.leaveOutOfAmountRefunded("pi_1", 2_500);

        assertThat("balance_reserved".equals(checkLineForAll("rest").code())).isEqualTo(isUndecided);
    }

    private LineResult checkLineForAll(String key) {
        var line =
                new BatchLine.Request(new OperationKey(key), "order-1", null, "EUR", payment(1, CLUB), null, Map.of());
        return fixture.lines(fixture.checked(BatchFixture.CALLER, List.of(line)))
                .getFirst();
    }

    @Test
    void full_refund_is_blocked_while_the_refunded_total_at_stripe_omits_a_dashboard_refund() {
        registrations.register(payment(1, CLUB));
        stripe.refundInDashboard("pi_1", 2_500);
        stripe.hideAmountRefunded("pi_1");

        assertThat(askForAll()).hasFieldOrPropertyWithValue("code", RejectionCode.BALANCE_RESERVED);
    }

    @ParameterizedTest
    @CsvSource({"8, 8, RUNNING, 14", "2, 14, PAUSED, 10", "14, 14, PAUSED, 10"})
    void batch_keeps_running_if_only_one_of_its_sellers_has_refunds_declined(
            int linesEach, int rejected, BatchState state, int accepted) {
        IntFunction<String> seller = n -> "acct_organiser" + (n - 1) / linesEach;
        IntStream.rangeClosed(1, 14)
                .forEach(n -> stripe.captureDirectCharge(seller.apply(n), "pi_" + n, 10_000, "EUR", 0));
        long batch = fixture.approved(lines(seller));
        IntStream.rangeClosed(1, rejected).forEach(n -> stripe.rejectNext("pi_" + n, "\"code\":\"account_closed\""));

        fixture.runAndSend();

        assertThat(fixture.batch(batch))
                .extracting(Batch::state, Batch::acceptedLines)
                .containsExactly(state, accepted);
    }

    private IntakeResult askForAll() {
        var request = new ValidRefundRequest(
                BatchFixture.key("all"),
                "order-1",
                new Money(0, "EUR"),
                ValidRefundRequest.Extras.NONE,
                null,
                true,
                null);
        return engine.refunds.request(request, RequestSource.HTTP);
    }

    @Test
    void refund_waits_until_the_seller_who_received_the_payment_has_funds() {
        stripe.captureDestinationCharge("pi_20", 10_000, "EUR", 0);
        stripe.emptySellerBalance(FakeStripe.DESTINATION);
        stripe.emptySellerBalance(CLUB);
        ask(20, null);
        ask(1, CLUB);
        fixture.runAndSend();
        assertThat(lowBalances.list())
                .extracting(LowBalance::ofSeller, LowBalance::seller, LowBalance::missingMinor)
                .containsExactly(tuple(true, null, 1_500L), tuple(true, CLUB, 1_500L));

        stripe.topUpSeller(FakeStripe.DESTINATION);
        reportTopUp();
        makeAllDue();

        assertThat(stripe.paidOrPendingAmounts("pi_20")).containsExactly(1_500L);
    }

    @Test
    void webhook_for_one_seller_cannot_affect_payments_of_another() {
        registrations.register(payment(1, CLUB));
        registrations.register(payment(2, null));

        deliver(refundedTotal(CLUB, "pi_1", 100));
        deliver(refundedTotal(BAND, "pi_1", 200));
        deliver(refundedTotal(CLUB, "pi_2", 300));
        deliver(refundedTotal(CLUB, "pi_3", 400));

        assertThat(List.of("order-1", "order-2"))
                .map(id -> store.payments.find(SHOP, id).orElseThrow().externalMinor())
                .containsExactly(100L, 0L);
        assertThat(orphans()).containsExactly(BAND + " pi_1", CLUB + " pi_2", CLUB + " pi_3");
    }

    @Test
    void webhook_that_names_the_wrong_seller_triggers_no_lookup() {
        ask(1, CLUB);
        fixture.runAndSend();
        String refund = stripe.refundIds("pi_1").getFirst();
        stripe.failAllRefunds("pi_1");

        deliver(thinEvent(BAND, refund));
        assertThat(store.rows.dueOutflows(LEDGER, ACCOUNT)).isEmpty();

        deliver(thinEvent(CLUB, refund));
        engine.outflowCalls.lookUp(LEDGER, store.rows.outflow(refund).getId());
        assertThat(store.rows.job(job(1)).getState()).isEqualTo(RefundState.RETURNED);
    }

    @Test
    void webhook_about_a_refund_made_by_a_seller_does_not_block_our_refunds() {
        ask(1, CLUB);
        fixture.runAndSend();
        stripe.refundInDashboard("pi_1", 1_500);
        String repeat = stripe.refundIds("pi_1").stream()
                .filter(id -> !id.equals(store.rows.job(job(1)).getProviderRefundId()))
                .findFirst()
                .orElseThrow();
        ask(9, BAND);

        deliver(thinEvent(CLUB, repeat));
        deliver(thinEvent(CLUB, repeat));
        fixture.runAndSend();

        assertThat(stripe.paidOrPendingAmounts("pi_9")).containsExactly(1_500L);
        assertThat(orphans()).containsExactly(CLUB + " " + repeat);

        // Operators find the refund's payment in the seller's dashboard, and have it read.
        var shown = new ValidPaymentRequest(SHOP, "order-1", payment(1, CLUB).providerRef(), null);
        registrations.lookUpAndRegister(Scope.ALL, shown, "ann");
        assertThat(store.rows.openCases("order-1")).singleElement().asString().contains("paid_twice");
    }

    private void deliver(WebhookMessage.OfSeller webhook) {
        store.engine.webhookInbox.store(new WebhookInbox.ParsedWebhook(webhooks(), webhook), List.of());
    }

    private List<String> orphans() {
        return store.engine.reviews.recentOrphans(10).stream()
                .map(orphan -> orphan.account() + " " + orphan.providerRefundId())
                .toList();
    }

    private static WebhookMessage.OfSeller thinEvent(String seller, String refund) {
        return new WebhookMessage.OfSeller(
                seller, List.of(), new WebhookMessage.Authentic(ProviderEvent.changed("evt_thin", refund)));
    }

    @Test
    void seller_cannot_affect_a_refund_of_another_seller_by_copying_its_key() {
        ask(1, CLUB);
        registrations.register(payment(9, BAND));
        var copied = new ReportedRefund(
                "re_copy", List.of("pi_9"), new Money(1_500, "EUR"), ReportedRefund.Status.SUCCEEDED);
        var about = new ProviderEvent.RefundRef(store.rows.job(job(1)).getProviderKey(), "re_copy");

        store.engine.evidenceInbox.store(
                webhooks(),
                new ProviderEvent(
                        "evt_1", about, send -> copied.outcome(), new Response("succeeded", null, "{}"), copied));

        assertThat(store.engine.orphanMatcher.matchNext(10)).isZero();
        assertThat(store.rows.observations(job(1))).isEmpty();
        assertThat(store.rows.outflow("re_copy").getPaymentId()).isEqualTo("order-9");
    }

    private static WebhookMessage.OfSeller refundedTotal(String seller, String payment, long minor) {
        var total = new PaymentHint(List.of(payment), new Money(minor, "EUR"));
        return new WebhookMessage.OfSeller(seller, List.of(payment), new WebhookMessage.Hinted(total));
    }

    private Origin webhooks() {
        return Origin.ofWebhooks(LEDGER, ACCOUNT, gateway.contract());
    }

    private void reportTopUp() {
        fixture.controls.reportTopUp(LEDGER, new AuditInfo("bob", "the seller has paid in"));
        lowBalances.releaseToppedUp(100);
    }

    /** Twice, because a resend may only get Stripe's stored rejection. */
    private void makeAllDue() {
        for (int round = 0; round < 2; round++) {
            store.rows.execute(
                    "UPDATE refund_jobs SET next_run_at = UTC_TIMESTAMP(6), wake_at = NULL, not_before = NULL WHERE state = 'ready'");
            fixture.runAndSend();
        }
    }

    private IntakeResult ask(int number, String seller) {
        var request = new ValidRefundRequest(
                BatchFixture.key("k-" + number),
                "order-" + number,
                new Money(1_500, "EUR"),
                ValidRefundRequest.Extras.NONE,
                payment(number, seller),
                false,
                null);
        return engine.refunds.request(request, RequestSource.HTTP);
    }

    private long job(int number) {
        return fixture.job("k-" + number);
    }

    private static List<BatchLine.Request> lines() {
        return lines(SellersTest::sellerOf);
    }

    private static List<BatchLine.Request> lines(IntFunction<String> seller) {
        return IntStream.rangeClosed(1, 14)
                .mapToObj(n -> new BatchLine.Request(
                        new OperationKey("k-" + n),
                        "order-" + n,
                        1_500L,
                        "EUR",
                        payment(n, seller.apply(n)),
                        null,
                        Map.of()))
                .toList();
    }

    private static ValidPaymentRequest payment(int number, String seller) {
        return new ValidPaymentRequest(
                SHOP,
                "order-" + number,
                new ValidPaymentRequest.ProviderRef(LEDGER, null, "pi_" + number, seller),
                CAPTURED);
    }

    private static String sellerOf(int payment) {
        return payment <= 8 ? CLUB : BAND;
    }

    private static String rejection(RegistrationResult answer) {
        return ((RegistrationResult.Rejected) answer).message();
    }
}
