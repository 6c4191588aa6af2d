package dev.refundfence.app.check;

import static dev.refundfence.app.check.Finding.Verdict.BROKEN;
import static dev.refundfence.app.check.Finding.Verdict.KEPT;
import static dev.refundfence.app.check.Finding.Verdict.NOT_CHECKABLE;

import dev.refundfence.app.check.Finding.Promise;
import dev.refundfence.app.check.Finding.Verdict;
import dev.refundfence.app.check.ProviderCheck.PaymentUnderTest;
import dev.refundfence.core.Money;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks a provider that has no idempotency keys, and shows only a payment's refunded total. It reads a test payment,
 * makes one refund, and checks that the total rises by exactly that amount. The refund is of the smallest amount, or of
 * the whole payment if the provider has no partial refunds. Use an instance once, on one thread.
 */
public final class RefundedTotalCheck {

    // Poll slowly: the providers that this class checks refuse all calls for a time if an account calls too often.
    private static final Duration READ_INTERVAL = Duration.ofSeconds(5);

    private final ProviderGateway gateway;
    private final ProviderContract contract;
    private final PaymentUnderTest testPayment;
    private final Money captured;
    private final Consumer<String> progress;
    private final Map<Promise, Finding> findings = new EnumMap<>(Promise.class);

    /** {@code captured} is the payment's amount. {@code progress} receives a line of text before each step. */
    public RefundedTotalCheck(
            ProviderGateway gateway, PaymentUnderTest testPayment, Money captured, Consumer<String> progress) {
        this.gateway = gateway;
        this.contract = gateway.contract();
        this.testPayment = testPayment;
        this.captured = captured;
        this.progress = progress;
    }

    public List<Finding> run() throws InterruptedException {
        PaymentRead read = readPayment();
        findings.put(Promise.PREREQUISITES, Prerequisites.check(gateway, read));
        switch (read) {
            case PaymentRead.NoAnswer(ProviderOutcome.NotSent why, var hint) ->
                setFinding(
                        Promise.CREDENTIALS,
                        why.reason() == StopReason.CREDENTIALS_REFUSED ? BROKEN : NOT_CHECKABLE,
                        why.text() + ". Check the keys, --payment, --captured and base-url.");
            case PaymentRead.Described shown -> {
                setFinding(Promise.CREDENTIALS, KEPT, "The payment can be read.");
                if (shown.unsupportedReason() == null) {
                    refundAndCheckTotal(shown.captured(), Objects.requireNonNull(shown.total()));
                }
            }
        }
        return Stream.of(Promise.CREDENTIALS, Promise.PREREQUISITES, Promise.AMOUNTS, Promise.LOST_REPLY, Promise.DELAY)
                .map(promise -> findings.getOrDefault(
                        promise, new Finding(promise, NOT_CHECKABLE, "It depends on a check that failed above.")))
                .toList();
    }

    private PaymentRead readPayment() {
        progress.accept("reading the payment");
        return gateway.readPayment(new PaymentQuery(
                        testPayment.provider(),
                        gateway.account(),
                        testPayment.payment(),
                        captured,
                        null,
                        null,
                        captured))
                .read();
    }

    private void refundAndCheckTotal(Money shown, RefundedTotal before) throws InterruptedException {

        if (!shown.equals(captured)) {
            setFinding(
                    Promise.AMOUNTS,
                    BROKEN,
                    "The provider shows the payment as " + shown + ", not as " + captured + ". Check --captured.");
        } else if (before.capture() != Capture.DONE || before.pending()) {
            setFinding(
                    Promise.AMOUNTS,
                    NOT_CHECKABLE,
                    "No refund was made: "
                            + (before.pending() ? "another refund is still on its way" : "the payment is not captured")
                            + ". Take another payment, or try tomorrow.");
        } else if (contract.account()
                .timeUntilBatchEnds(Instant.now(), contract.longestCallTimeout())
                .isPositive()) {
            setFinding(
                    Promise.AMOUNTS,
                    NOT_CHECKABLE,
                    "No refund is made during the daily batch, "
                            + contract.account().dailyBatch() + ".");
        } else {
            Money amount = contract.capabilities().partialRefunds()
                    ? new Money(ProviderCheck.smallestAmountMinor(contract, captured.currency()), captured.currency())
                    : captured;
            progress.accept("refunding " + amount);
            ProviderOutcome outcome = gateway.send(ProviderCheck.newRefundRequest(gateway, testPayment, amount))
                    .outcome();
            if (outcome instanceof ProviderOutcome.Succeeded || outcome instanceof ProviderOutcome.Pending) {
                awaitAndCheckTotalChange(before, amount);
            } else {
                setFinding(
                        Promise.AMOUNTS,
                        outcome instanceof ProviderOutcome.Mismatch ? BROKEN : NOT_CHECKABLE,
                        "The refund's result is " + outcome.text() + ".");
            }
        }
    }

    private void awaitAndCheckTotalChange(RefundedTotal before, Money amount) throws InterruptedException {
        long sentAt = System.nanoTime();
        while (true) {
            Duration waited = Duration.ofNanos(System.nanoTime() - sentAt);
            RefundedTotal now = readPayment() instanceof PaymentRead.Described shown ? shown.total() : null;
            long rise = now == null ? 0 : now.minor() - before.minor();
            if (rise != 0) {
                Verdict verdict = rise == amount.minor() ? KEPT : BROKEN;
                setFinding(
                        Promise.AMOUNTS,
                        verdict,
                        "We asked for " + amount + ", and the total rose by " + new Money(rise, amount.currency())
                                + ".");
                setFinding(
                        Promise.LOST_REPLY,
                        verdict,
                        verdict == KEPT
                                ? "The total shows the refund, without its reply."
                                : "Do not go live; report it, with the output of --json.");
                setFinding(Promise.DELAY, KEPT, "It showed within " + (waited.toSeconds() + 1) + " s.");
                return;
            }
            boolean isLate = now != null
                    && !now.pending()
                    && waited.compareTo(contract.lookup().visibilityDelay()) >= 0;
            if (isLate || waited.compareTo(testPayment.maxWait()) >= 0) {
                setFinding(
                        Promise.AMOUNTS,
                        NOT_CHECKABLE,
                        "The refund was accepted, and has not shown; the dashboard must show " + amount + ".");
                setFinding(
                        Promise.DELAY,
                        isLate ? BROKEN : NOT_CHECKABLE,
                        "After " + waited.toSeconds() + " s the total is unchanged. "
                                + (isLate ? "Raise contract.visibility-delay." : "Give a longer --wait."));
                return;
            }
            Thread.sleep(Collections.min(List.of(READ_INTERVAL, testPayment.maxWait())));
        }
    }

    private void setFinding(Promise promise, Verdict verdict, String text) {
        findings.put(promise, new Finding(promise, verdict, text));
    }
}
