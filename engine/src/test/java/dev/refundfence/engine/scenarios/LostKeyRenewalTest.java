package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.calls.OutflowCalls;
import dev.refundfence.engine.calls.ProviderCall;
import dev.refundfence.engine.calls.Providers;
import dev.refundfence.engine.calls.WithoutTemporal;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.engine.fence.Claims;
import dev.refundfence.engine.fence.FencedCalls;
import dev.refundfence.engine.fence.FencedWrites;
import dev.refundfence.engine.fence.LowBalances;
import dev.refundfence.engine.inbox.EvidenceInbox;
import dev.refundfence.engine.inbox.OutflowLookUps;
import dev.refundfence.engine.intake.DailyLimits;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.review.rules.ResolutionAnswer.Obstacle;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.adyen.AdyenProvider;
import dev.refundfence.provider.stripe.StripeProvider;
import dev.refundfence.provider.testkit.TestAccount;
import dev.refundfence.refund.ClaimAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A refund of 15.00 is paid once although the database has lost its sends under replaced provider keys, and operators overlook those sends.
 * The real adapters call the fake providers, whose records decide. Adyen keeps a key for seven days and has no look-up.
 */
@Tag("service")
@Tag("slow")
class LostKeyRenewalTest {

    private static final Money AMOUNT = new Money(1_500, "EUR");
    private static final AuditInfo ANN = new AuditInfo("ann", "checked");
    private static final int MOST_CLAIMS_IN_A_ROW = 3;

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final EvidenceInbox inbox = new EvidenceInbox(store.transactions);

    @AutoClose
    private FakeProvider fake;

    private TestAccount account;
    private String payment;
    private long job;

    @Test
    void a_send_that_is_held_up_until_the_lost_key_has_expired_is_not_made() throws IOException {
        refusedByAdyen();
        paidByLostSendUnderKey(2);
        restore();
        sendAgainDespiteTheLoss();

        passes("8 DAY");
        fake.forgetIdempotencyKeys();
        work();

        isPaidOnce();
        assertThat(reviewReason()).isEqualTo("lost_commits");
        isKeyTooOld(sendAgain());
    }

    @Test
    void a_lost_key_does_not_grow_younger_when_it_is_sent_again() throws IOException {
        refusedByAdyen();
        paidByLostSendUnderKey(2);
        restore();
        passes("5 DAY");
        sendAgainDespiteTheLoss();
        fake.injectFaults(payment, FakeProvider.Fault.REPLY_IS_LOST, FakeProvider.Fault.REPLY_IS_LOST);
        work();

        passes("4 DAY");
        fake.forgetIdempotencyKeys();
        work();
        assertThat(reviewReason()).isEqualTo("outcome_unknown");
        ResolutionAnswer answer = sendAgain();
        work();

        isPaidOnce();
        isKeyTooOld(answer);
    }

    @Test
    void a_late_top_up_does_not_send_the_key_of_a_second_lost_renewal() throws IOException {
        refusedByAdyen();
        paidByLostSendUnderKey(3);
        restore();
        sendAgainDespiteTheLoss();
        work();
        deliverEvent(2);
        assertThat(reviewReason()).isEqualTo("insufficient_balance");

        passes("8 DAY");
        fake.forgetIdempotencyKeys();
        topUp();

        isPaidOnce();
        assertThat(reviewReason()).isEqualTo("lost_commits");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_keys_of_a_request_that_was_lost_and_repeated_are_as_old_as_the_loss(boolean hasSecondLoss)
            throws IOException {
        open(new AdyenProvider());
        restore();
        passes("5 DAY");
        job = store.accepted("order");
        fake.simulateLowBalance(payment);
        lostSendUnderKey(1);
        paidByLostSendUnderKey(2);
        work();
        deliverEvent(1);
        assertThat(reviewReason()).isEqualTo("lost_commits");
        if (hasSecondLoss) {
            // The post-failover window was five days, and has just ended.
            store.rows.execute("UPDATE database_identity SET doubt_until = UTC_TIMESTAMP(6)");
            restore();
        }

        passes("3 DAY");
        fake.forgetIdempotencyKeys();
        ResolutionAnswer answer = sendAgain();
        work();

        isPaidOnce();
        isKeyTooOld(answer);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void while_adyen_remembers_every_lost_key_the_refund_is_sent_and_booked(boolean isPaidAlready) throws IOException {
        refusedByAdyen();
        fake.topUp(payment);
        if (isPaidAlready) {
            paidByLostSendUnderKey(2);
        }
        restore();
        passes("6 DAY");

        sendAgainDespiteTheLoss();
        work();
        deliverEvent(2);

        isPaidOnce();
        assertThat(state()).isEqualTo("succeeded");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_long_wait_before_the_only_loss_does_not_age_the_lost_keys(boolean isPaidAlready) throws IOException {
        refusedByAdyen();
        passes("8 DAY");
        fake.forgetIdempotencyKeys();
        fake.topUp(payment);
        if (isPaidAlready) {
            paidByLostSendUnderKey(2);
        }
        restore();

        sendAgainDespiteTheLoss();
        work();
        deliverEvent(2);

        isPaidOnce();
        assertThat(state()).isEqualTo("succeeded");
    }

    @Test
    void a_refund_that_operators_first_sent_after_the_lost_keys_expired_still_follows_a_top_up() throws IOException {
        firstSentAfterTheLostKeysExpired();

        passes("8 DAY");
        topUp();

        isPaidOnce();
    }

    @Test
    void a_second_loss_limits_the_keys_of_that_refund_too() throws IOException {
        firstSentAfterTheLostKeysExpired();
        paidByLostSendUnderKey(2);
        restore();
        sendAgainDespiteTheLoss();

        passes("8 DAY");
        fake.forgetIdempotencyKeys();
        work();

        isPaidOnce();
    }

    @ParameterizedTest
    @CsvSource({"0, succeeded", "2, succeeded", "3, manual_review"})
    void at_stripe_the_read_of_the_payment_shows_a_lost_send_however_old_its_key_is(int paidKey, String state)
            throws IOException {
        open(new StripeProvider());
        job = store.accepted("order");
        fake.setInitialStatus(payment, "failed");
        ((FakeStripe) fake).setRefundReason(payment, "insufficient_funds");
        work();
        assertThat(reviewReason()).isEqualTo("insufficient_balance");
        for (int key = 2; key < paidKey; key++) {
            lostSendUnderKey(key);
        }
        fake.setInitialStatus(payment, "succeeded");
        if (paidKey > 0) {
            lostSendUnderKey(paidKey);
        }
        restore();
        passes("2 DAY");
        fake.forgetIdempotencyKeys();

        decide(Resolution.LOOK_UP_AGAIN);
        work();
        assertThat(sendAgain()).isInstanceOf(ResolutionAnswer.Applied.class);
        work();
        lookUpListedRefunds();
        work();

        isPaidOnce();
        assertThat(state()).isEqualTo(state);
    }

    @Test
    void a_refund_in_doubt_is_sent_without_its_reversal_only_after_it_was_checked() throws IOException {
        reversalRefusedByStripe();
        restore();

        isToBeLookedUpFirst(decide(Resolution.SEND_WITHOUT_REVERSAL));
        decideAndWait(Resolution.LOOK_UP_AGAIN);
        assertThat(reviewReason()).isEqualTo("lost_commits");
        isToBeLookedUpFirst(decide(Resolution.SEND_WITHOUT_REVERSAL));
        decideAndWait(Resolution.SEND_AGAIN);
        assertThat(reviewReason()).isEqualTo("reversal_refused");
        decideAndWait(Resolution.SEND_WITHOUT_REVERSAL);

        isPaidOnce();
        assertThat(state()).isEqualTo("succeeded");
    }

    /** With key 3, the lost commits also had a {@code send_again}, whose key Stripe refused. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void a_lost_decision_to_send_without_the_reversal_is_not_paid_again(int paidKey) throws IOException {
        reversalRefusedByStripe();
        // Its request is that of a payment without a transfer.
        lostSendUnderKey(paidKey);
        isPaidOnce();
        restore();
        passes("2 DAY");
        fake.forgetIdempotencyKeys();

        isToBeLookedUpFirst(decide(Resolution.SEND_WITHOUT_REVERSAL));
        decideAndWait(Resolution.LOOK_UP_AGAIN);

        assertThat(List.of(decideAndWait(Resolution.SEND_AGAIN), decideAndWait(Resolution.SEND_WITHOUT_REVERSAL)))
                .extracting("obstacle")
                .containsOnly(Obstacle.MAY_BE_PAID);
        assertThat(reviewReason()).isEqualTo("lost_commits");
        isPaidOnce();
    }

    /** Waits long enough for the look-ups that rule a lost send out. The decision may be refused. */
    private ResolutionAnswer decideAndWait(Resolution resolution) {
        ResolutionAnswer answer = decide(resolution);
        for (int round = 0; round < 3 && state().equals("ready"); round++) {
            work();
            lookUpListedRefunds();
            passes("10 MINUTE");
        }
        return answer;
    }

    private void reversalRefusedByStripe() throws IOException {
        open(new StripeProvider(), Map.of("reverse-transfer", "true", "refund-application-fee", "true"));
        var stripe = (FakeStripe) fake;
        stripe.captureDestinationCharge(payment, 10_000, "EUR", 500);
        stripe.reverseTransfer(payment);
        job = store.accepted("order");
        work();
        assertThat(reviewReason()).isEqualTo("reversal_refused");
    }

    private static void isToBeLookedUpFirst(ResolutionAnswer answer) {
        assertThat(answer)
                .isInstanceOfSatisfying(
                        ResolutionAnswer.Refused.class,
                        refused -> assertThat(refused.obstacle()).isEqualTo(Obstacle.LOOK_UP_FIRST));
    }

    private void open(ProviderType type) throws IOException {
        open(type, Map.of());
    }

    private void open(ProviderType type, Map<String, String> moreSettings) throws IOException {
        fake = FakeProvider.start(type.name());
        Map<String, String> settings = new HashMap<>(fake.settings());
        settings.putAll(moreSettings);
        account = new TestAccount(type, fake.address(), settings);
        payment = fake.paymentId(1);
        fake.capture(payment, 10_000, "EUR");
        var at = new Payment.ProviderRef(LEDGER, account.gateway().account(), payment);
        store.paymentIntake.register(new Payment(StoreFixture.SHOP, "order", at, new Money(10_000, "EUR")));
    }

    private void refusedByAdyen() throws IOException {
        open(new AdyenProvider());
        job = store.accepted("order");
        fake.simulateLowBalance(payment);
        work();
        deliverEvent(1);
        assertThat(reviewReason()).isEqualTo("insufficient_balance");
    }

    private void firstSentAfterTheLostKeysExpired() throws IOException {
        open(new AdyenProvider());
        restore();
        passes("8 DAY");
        job = store.accepted("order");
        // The refund is from before the closing of the gap, so it may repeat a lost request.
        store.rows.execute("UPDATE closed_webhook_gaps SET closed_at = UTC_TIMESTAMP(6)");
        fake.simulateLowBalance(payment);
        work();
        assertThat(sendAgain()).isInstanceOf(ResolutionAnswer.Applied.class);
        work();
        deliverEvent(1);
        assertThat(reviewReason()).isEqualTo("insufficient_balance");
    }

    /** The first key is refused already. The later keys before this one are refused too, and no report of any of them survives. */
    private void paidByLostSendUnderKey(int number) {
        for (int refused = 2; refused < number; refused++) {
            lostSendUnderKey(refused);
        }
        fake.topUp(payment);
        lostSendUnderKey(number);
        isPaidOnce();
    }

    /** A send that leaves no trace in the database. {@code number}: 1 for the refund's present key, 2 for the next, and so on. */
    private void lostSendUnderKey(int number) {
        ProviderKey key = new ProviderKey(store.rows.job(job).getProviderKey());
        for (int renewals = 1; renewals < number; renewals++) {
            key = key.next();
        }
        ProviderGateway gateway = account.gateway();
        String request =
                gateway.render(new SendRequest(store.rows.key(job), LEDGER, key, payment, AMOUNT, null, null, null));
        gateway.send(new SendRequest(store.rows.key(job), LEDGER, key, payment, AMOUNT, null, request, null));
    }

    /** Adopts a restored database, accepts its gap without the lost webhooks, and waits until every lost send has arrived. */
    private void restore() {
        FailoverMonitor watch = store.watch();
        watch.check();
        store.rows.execute("UPDATE database_identity SET server = 'the old primary'");
        watch.adopt(ANN, true);
        store.acceptGaps();
        passes("3 HOUR");
    }

    private void passes(String time) {
        store.rows.execute(Stream.of("lost_from", "lost_until", "cancels_lost_until", "doubt_until")
                .map(column -> column + " = " + column + " - INTERVAL " + time)
                .collect(Collectors.joining(", ", "UPDATE database_identity SET ", "")));
        store.asOwner("UPDATE refund_jobs SET created_at = created_at - INTERVAL " + time);
        store.rows.goesBy(job, time);
    }

    /** Claims, calls and writes until the refund is closed, is in review or is only polled. */
    private void work() {
        String accountName = account.gateway().account();
        var claims = new Claims(
                store.transactions, new Claims.Holder("worker", any -> Duration.ofHours(1)), any -> accountName);
        var call = new ProviderCall(
                new FencedCalls(store.transactions, any -> contract(), any -> accountName, StoreFixture.BEGIN_WITHIN),
                new Providers(Map.of(LEDGER, account.gateway())),
                new ProviderControls(store.transactions),
                inbox,
                () -> 0);
        var writes = new FencedWrites(store.transactions, "worker", any -> contract());
        for (int round = 0; round < MOST_CLAIMS_IN_A_ROW && state().equals("ready"); round++) {
            store.rows.isDue(job);
            ClaimAnswer claim = claims.claim(store.rows.key(job), UUID.randomUUID(), null);
            call.make(claim.fence(), claim.refund().nextAction());
            writes.write(claim.fence());
        }
    }

    private void lookUpListedRefunds() {
        var lookUps = new OutflowLookUps(store.transactions, Duration.ofHours(1));
        var providers = new Providers(Map.of(LEDGER, account.gateway()));
        WithoutTemporal.lookUpDue(
                new OutflowCalls(lookUps, inbox, providers),
                store.transactions,
                LEDGER,
                account.gateway().account());
    }

    /** {@code number}: counted from 1 among all of the fake's events. */
    private void deliverEvent(int number) {
        String body = fake.events().get(number - 1);
        var message = (WebhookMessage.Authentic)
                account.readWebhook(fake.signedWebhook(body).headers(), body).getFirst();
        inbox.store(Origin.ofWebhooks(LEDGER, account.gateway().account(), contract()), message.event());
        work();
    }

    private void topUp() {
        fake.topUp(payment);
        new ProviderControls(store.transactions).reportTopUp(LEDGER, ANN);
        assertThat(new LowBalances(store.transactions).releaseToppedUp(10)).containsExactly(job);
        work();
    }

    /** The first decision only brings the review that tells operators of the loss. */
    private void sendAgainDespiteTheLoss() {
        decide(Resolution.LOOK_UP_AGAIN);
        work();
        assertThat(reviewReason()).isEqualTo("lost_commits");
        assertThat(sendAgain()).isInstanceOf(ResolutionAnswer.Applied.class);
    }

    private ResolutionAnswer sendAgain() {
        return decide(Resolution.SEND_AGAIN);
    }

    private ResolutionAnswer decide(Resolution resolution) {
        var resolutions = new Resolutions(
                store.transactions,
                any -> contract(),
                query -> PaymentRead.NOT_READ,
                StoreFixture.STAFF,
                new DailyLimits(Map.of()));
        ResolutionAnswer answer =
                resolutions.propose(store.proposal(job, resolution, Details.NONE), Resolutions.DecisionMode.SINGLE);
        return answer instanceof ResolutionAnswer.AwaitingApproval(long proposal)
                ? resolutions.approve(proposal, "send " + AMOUNT, "bob", Resolutions.DecisionMode.SINGLE)
                : answer;
    }

    private ProviderContract contract() {
        return account.gateway().contract();
    }

    private String state() {
        return store.rows.job(job).getState().word();
    }

    private String reviewReason() {
        return LowerCaseEnum.wordOrNull(store.rows.job(job).getReviewReason());
    }

    private void isPaidOnce() {
        assertThat(fake.paidOrPendingAmounts(payment))
                .as("what the provider has paid")
                .containsExactly(AMOUNT.minor());
    }

    private static void isKeyTooOld(ResolutionAnswer answer) {
        assertThat(answer)
                .isInstanceOfSatisfying(
                        ResolutionAnswer.Refused.class,
                        refused -> assertThat(refused.obstacle()).isEqualTo(Obstacle.KEY_TOO_OLD));
    }
}
