package dev.refundfence.app.check;

import static dev.refundfence.app.check.Finding.Verdict.BROKEN;
import static dev.refundfence.app.check.Finding.Verdict.KEPT;
import static dev.refundfence.app.check.Finding.Verdict.NOT_CHECKABLE;

import dev.refundfence.app.check.Finding.Promise;
import dev.refundfence.app.check.Finding.Verdict;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes two tiny refunds of a test payment through the real adapter, and compares what happens with the provider's contract, our list of
 * what the provider guarantees. It uses no database. Use an instance once, on one thread.
 */
public final class ProviderCheck {

    private static final Duration LOOKUP_INTERVAL = Duration.ofSeconds(2);
    private static final String ADVICE_OTHER_PAYMENT = "Use a captured payment that has a refundable balance.";
    private static final String ADVICE_REPORT_BUG =
            "Do not go live. Report this as a bug, and include the output of --json.";

    private final ProviderGateway gateway;
    private final ProviderContract contract;
    private final PaymentUnderTest testPayment;
    private final Consumer<String> progress;
    private final Map<Promise, Finding> findings = new EnumMap<>(Promise.class);

    /**
     * The test payment, and the check's options.
     *
     * @param currency the payment's currency; null to read it from the provider
     * @param maxWait the longest wait for a refund to become visible, and for a webhook
     */
    public record PaymentUnderTest(
            String provider, String payment, @Nullable String currency, Duration maxWait) {}

    /** {@code progress} receives a line of text before each step. */
    public ProviderCheck(ProviderGateway gateway, PaymentUnderTest testPayment, Consumer<String> progress) {
        this.gateway = gateway;
        this.contract = gateway.contract();
        this.testPayment = testPayment;
        this.progress = progress;
    }

    /**
     * Runs the check, and returns a finding for each guarantee in {@link Promise}.
     *
     * @param listener null if no webhook can reach this process
     * @throws IllegalArgumentException for a malformed payment id, or a currency that is missing or is not the payment's
     */
    public List<Finding> run(@Nullable WebhookListener listener) throws InterruptedException {
        Money firstAmount = readPaymentAndChooseAmount();
        SendRequest first = firstAmount == null ? null : nthRefundRequest(firstAmount, 1);
        String id = first == null ? null : sendFirstRefund(first);
        if (first != null && firstAmount != null && id != null) {
            checkResend(first, id);
            SendRequest second = nthRefundRequest(firstAmount, 2);
            checkLostResponse(second);
            checkLookupById(id);
            awaitAndCheckWebhook(listener, first, id);
        }
        return Stream.of(Promise.values())
                .map(promise -> findings.getOrDefault(
                        promise, new Finding(promise, NOT_CHECKABLE, "Skipped, because an earlier check failed.")))
                .toList();
    }

    /** Reads the payment, and returns the amount for the first test refund; null if the payment cannot be read. */
    private @Nullable Money readPaymentAndChooseAmount() {
        String currency = testPayment.currency();
        int earlierRefunds = 0;
        if (contract.capabilities().readsPayment()) {
            progress.accept("reading the payment");
            PaymentResult result = gateway.readPayment(new PaymentQuery(
                    testPayment.provider(), gateway.account(), testPayment.payment(), new Money(0, "EUR"), null, null));
            findings.put(Promise.PREREQUISITES, Prerequisites.check(gateway, result.read()));
            if (!(result.read() instanceof PaymentRead.Described shown)) {
                setCredentialsFinding(((PaymentRead.NoResponse) result.read()).notSent());
                return null;
            }
            if (currency != null && !currency.equals(shown.captured().currency())) {
                throw new IllegalArgumentException("--currency must match the payment of " + shown.captured());
            }
            currency = shown.captured().currency();
            earlierRefunds = result.refunds().size();
        } else if (contract.capabilities().webhookIsProof()) {
            setFinding(
                    Promise.PREREQUISITES,
                    NOT_CHECKABLE,
                    "This provider reports a refund's result only by webhook, so --listen must receive one.");
        } else {
            setFinding(Promise.PREREQUISITES, KEPT, "This provider has no prerequisites.");
        }
        if (currency == null || !Money.isCurrency(currency)) {
            throw new IllegalArgumentException("--currency must be the payment's currency, such as EUR,"
                    + " because it cannot be read from " + testPayment.provider());
        }
        // Some providers reject a payment's second refund of the same amount, so the amount grows with the number of
        // earlier refunds.
        return new Money(smallestAmountMinor(currency) * (earlierRefunds + 1), currency);
    }

    /** The smallest amount that the provider can refund in this currency, in minor units. */
    private long smallestAmountMinor(String currency) {
        int decimals = Money.decimals(currency);
        return BigDecimal.ONE
                .movePointRight(decimals - contract.capabilities().exponents().getOrDefault(currency, decimals))
                .longValueExact();
    }

    private SendRequest nthRefundRequest(Money firstAmount, int number) {
        long minor = firstAmount.minor() + (number - 1) * smallestAmountMinor(firstAmount.currency());
        return newRefundRequest(new Money(minor, firstAmount.currency()));
    }

    /** Builds the request for one test refund, under a new random idempotency key, with the provider's request body already rendered. */
    private SendRequest newRefundRequest(Money amount) {
        var key = new RefundKey(
                new Caller("provider-check"), new OperationKey(UUID.randomUUID().toString()));
        Function<@Nullable String, SendRequest> withRenderedRequest = request -> new SendRequest(
                key,
                testPayment.provider(),
                gateway.contract().key().keyOf(key),
                testPayment.payment(),
                amount,
                null,
                request,
                Instant.now());
        return withRenderedRequest.apply(gateway.render(withRenderedRequest.apply(null)));
    }

    /** Sends the first test refund, and returns the provider's id of it; null if it was not made as requested. */
    private @Nullable String sendFirstRefund(SendRequest send) {
        progress.accept("refunding " + send.amount());
        ProviderOutcome outcome = gateway.send(send).outcome();
        if (outcome instanceof NotSent notSent) {
            setCredentialsFinding(notSent);
            return null;
        }
        if (outcome instanceof Unknown) {
            setFinding(
                    Promise.CREDENTIALS,
                    NOT_CHECKABLE,
                    "The refund's result is " + outcome.text() + ". Check base-url.");
            return null;
        }
        setFinding(Promise.CREDENTIALS, KEPT, "The provider authorized every request that a refund needs.");
        if (outcome instanceof ProviderOutcome.Mismatch) {
            setFinding(
                    Promise.AMOUNTS,
                    BROKEN,
                    "We requested " + send.amount() + "; " + outcome.text() + ". " + ADVICE_REPORT_BUG);
        } else if (outcome instanceof Declined || outcome instanceof Failed || outcome.namedRefundId() == null) {
            setFinding(
                    Promise.AMOUNTS,
                    NOT_CHECKABLE,
                    "The refund's result is " + outcome.text() + ". " + ADVICE_OTHER_PAYMENT);
        } else {
            setFinding(
                    Promise.AMOUNTS,
                    KEPT,
                    "The response has the requested amount. Check that the dashboard shows " + send.amount() + " too.");
            return outcome.namedRefundId();
        }
        return null;
    }

    private void setCredentialsFinding(NotSent notSent) {
        boolean isRejected = notSent.reason() == StopReason.CREDENTIALS_REJECTED;
        setFinding(
                Promise.CREDENTIALS,
                isRejected ? BROKEN : NOT_CHECKABLE,
                notSent.text()
                        + (isRejected
                                ? ". Check the API key and its permissions."
                                : ". Check --payment and base-url."));
    }

    private void checkResend(SendRequest send, String id) {
        if (!contract.key().resend().isAllowed()) {
            setFinding(
                    Promise.KEY,
                    NOT_CHECKABLE,
                    "This provider does not guarantee idempotency, so refunds are never resent.");
            return;
        }
        progress.accept("sending the same request again");
        ProviderResult again = gateway.send(send);
        if (id.equals(again.outcome().namedRefundId())) {
            setFinding(Promise.KEY, KEPT, "Both requests returned " + id + ". The key's lifetime was not checked.");
        } else if (hasNoResponseOrServerError(again)) {
            setFinding(
                    Promise.KEY,
                    NOT_CHECKABLE,
                    "The second request's result is " + again.outcome().text() + ". Try again.");
        } else {
            String named = again.outcome().namedRefundId();
            setFinding(
                    Promise.KEY,
                    BROKEN,
                    "The first request returned " + id + ", the second "
                            + (named == null ? again.outcome().text() : named)
                            + ". Set contract.key-life to 0s, which disables resending.");
        }
    }

    private static boolean hasNoResponseOrServerError(ProviderResult result) {
        Response response = result.response();
        return response == null
                || response.statusWord().startsWith("http_5")
                || (result.outcome() instanceof NotSent notSent && notSent.reason() == StopReason.UNREACHABLE);
    }

    private void checkLostResponse(SendRequest send) throws InterruptedException {
        progress.accept("refunding " + send.amount() + ", and dropping the response");
        long sentAt = System.nanoTime();
        // The check acts as if this response were lost. The refund id in it serves only to verify that the lookup finds
        // the right refund.
        ProviderOutcome droppedOutcome = gateway.send(send).outcome();
        String id = droppedOutcome.namedRefundId();
        Optional<LookupWay> way = contract.lookup().bestWay(false);
        if (id == null) {
            setFinding(
                    Promise.LOST_RESPONSE,
                    NOT_CHECKABLE,
                    "The second refund's result is " + droppedOutcome.text() + ". Try again.");
        } else if (way.isPresent()) {
            pollUntilVisible(send, way.get(), id, sentAt);
        } else {
            setFinding(Promise.DELAY, NOT_CHECKABLE, "This provider has no lookup.");
            if (!contract.key().resend().isAllowed()) {
                setFinding(
                        Promise.LOST_RESPONSE,
                        NOT_CHECKABLE,
                        "This provider has no lookup or idempotency key, so only a webhook or an operator can resolve a lost response.");
            } else if (id.equals(gateway.send(send).outcome().namedRefundId())) {
                setFinding(Promise.LOST_RESPONSE, KEPT, "The resend returned the same refund, " + id + ".");
            } else {
                setFinding(Promise.LOST_RESPONSE, BROKEN, "The resend did not return " + id + ". " + ADVICE_REPORT_BUG);
            }
        }
    }

    private void pollUntilVisible(SendRequest send, LookupWay way, String id, long sentAt) throws InterruptedException {
        Duration promised = contract.lookup().visibilityDelay();
        long repliedAt = System.nanoTime();
        while (true) {
            progress.accept("searching for the refund without its ID");
            Duration waited = Duration.ofNanos(System.nanoTime() - repliedAt);
            ProviderOutcome found = gateway.lookUp(send, way).outcome();
            boolean shows = id.equals(found.namedRefundId());
            if (shows || found instanceof ProviderOutcome.Ambiguous) {
                long seconds = Duration.ofNanos(System.nanoTime() - sentAt).toSeconds() + 1;
                setFinding(
                        Promise.DELAY,
                        KEPT,
                        "The refund appeared within " + seconds + " s; the limit is " + promised.toSeconds() + " s.");
                setFinding(
                        Promise.LOST_RESPONSE,
                        shows ? KEPT : BROKEN,
                        shows
                                ? "A search by idempotency key found " + id + "."
                                : "The refund is listed without its idempotency" + " key. " + ADVICE_REPORT_BUG);
                return;
            }
            boolean isLate = found instanceof NotFound && waited.compareTo(promised) >= 0;
            if (isLate || waited.compareTo(testPayment.maxWait()) >= 0) {
                setFinding(
                        Promise.LOST_RESPONSE,
                        NOT_CHECKABLE,
                        "The refund has not appeared in lookups; see the next row.");
                String seen = "After " + waited.toSeconds() + " s the result is: " + found.text() + ". ";
                setFinding(
                        Promise.DELAY,
                        isLate ? BROKEN : NOT_CHECKABLE,
                        seen
                                + (isLate
                                        ? "Raise contract.visibility-delay."
                                        : "Set --wait to more than " + promised.toSeconds() + "."));
                return;
            }
            Thread.sleep(Collections.min(List.of(LOOKUP_INTERVAL, testPayment.maxWait())));
        }
    }

    private void checkLookupById(String id) {
        if (!contract.lookup().ways().contains(LookupWay.PROVIDER_ID)) {
            setFinding(Promise.BY_ID, NOT_CHECKABLE, "This provider has no lookup by ID.");
            return;
        }
        progress.accept("looking up the first refund by its ID");
        ProviderResult found = gateway.find(id);
        if (!found.reports().isEmpty()) {
            setFinding(
                    Promise.BY_ID,
                    KEPT,
                    "The refund was found, so refunds made in the provider's dashboard can be confirmed.");
        } else {
            setFinding(
                    Promise.BY_ID,
                    BROKEN,
                    id + ": " + found.outcome().text() + ". Two operators would have to confirm each refund made in"
                            + " the provider's dashboard. "
                            + ADVICE_REPORT_BUG);
        }
    }

    private void awaitAndCheckWebhook(@Nullable WebhookListener listener, SendRequest send, String id)
            throws InterruptedException {
        if (listener == null) {
            setFinding(
                    Promise.WEBHOOK,
                    NOT_CHECKABLE,
                    "Add --listen PORT, and forward the test webhooks to that port through a tunnel.");
            return;
        }
        progress.accept("waiting for the first refund's webhook");
        setFinding(
                Promise.WEBHOOK,
                BROKEN,
                "No webhook arrived for " + id + ". Check the webhook's URL and event types, or increase --wait.");
        long end = System.nanoTime() + testPayment.maxWait().toNanos();
        WebhookMessage message = listener.next(testPayment.maxWait());
        for (; message != null; message = listener.next(Duration.ofNanos(end - System.nanoTime()))) {
            if (message instanceof WebhookMessage.Rejected rejected) {
                setFinding(Promise.WEBHOOK, BROKEN, "A webhook was rejected: " + rejected.why() + ".");
            } else if (message instanceof Authentic(ProviderEvent event)
                    && id.equals(event.refundRef().providerRefundId())) {
                checkWebhookContent(event, send);
                return;
            }
        }
    }

    private void checkWebhookContent(ProviderEvent event, SendRequest send) {
        ProviderOutcome reported = event.outcomeFor().apply(send);
        setFinding(
                Promise.WEBHOOK,
                KEPT,
                "The webhook is authentic" + (event.isChangeNotice() ? "." : ", and reports " + reported.text() + "."));
        if (!contract.capabilities().readsPayment() && contract.capabilities().webhookIsProof()) {
            setFinding(Promise.PREREQUISITES, KEPT, "The webhook with the refund's result arrived.");
        }
        if (reported instanceof ProviderOutcome.Mismatch) {
            setFinding(Promise.AMOUNTS, BROKEN, "The webhook reports " + reported.text() + ". " + ADVICE_REPORT_BUG);
        }
        if (reported instanceof Failed) {
            setFinding(
                    Promise.AMOUNTS, NOT_CHECKABLE, "The refund has " + reported.text() + ". " + ADVICE_OTHER_PAYMENT);
        }
        // If the provider's refunds can be looked up only by its own id, then only our idempotency key in the webhook
        // identifies a refund whose response was lost.
        if (!contract.lookup().findsWithoutId()
                && !send.providerKey().value().equals(event.refundRef().providerKey())) {
            setFinding(
                    Promise.LOST_RESPONSE,
                    BROKEN,
                    "The webhook does not include the idempotency key. " + ADVICE_REPORT_BUG);
        }
    }

    private void setFinding(Promise promise, Verdict verdict, String text) {
        findings.put(promise, new Finding(promise, verdict, text));
    }
}
