package dev.refundfence.provider.mollie;

import static dev.refundfence.provider.PaymentReadException.requireField;
import static dev.refundfence.provider.PaymentReadException.requireReadable;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ExportFormat;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.RefundLabels;
import dev.refundfence.provider.RefundListSearch;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.common.HttpGateway;
import java.math.BigDecimal;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Mollie's adapter, for version 2 of its API. Thread-safe. */
final class MollieGateway extends HttpGateway {

    /** Far larger than a page of 250 refunds with their metadata. */
    private static final int MAX_BODY_BYTES = 2 * 1024 * 1024;

    private static final String MAX_PAGE_SIZE_QUERY = "?limit=" + MollieRefund.PAGE_SIZE;

    private static final int MAX_DESCRIPTION_LENGTH = 255;

    /** The order number goes into a refund's metadata, which Mollie limits to 1 kB, and one character may be escaped as six bytes. */
    private static final int MAX_ORDER_NUMBER_LENGTH = 128;

    /** The payment methods whose money Mollie does not refund. A second method may have paid the rest of such a payment. */
    private static final Set<String> PREPAID_METHODS = Set.of("giftcard", "paysafecard", "voucher");

    MollieGateway(ProviderSettings settings) {
        super(settings, MAX_BODY_BYTES);
    }

    @Override
    public boolean acceptsDisputeId(String disputeId) {
        return disputeId.startsWith("chb_");
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        if (!MollieRefund.PAYMENT_ID.matcher(providerPaymentId).matches()) {
            throw new IllegalArgumentException(
                    "provider_payment_id must be a Mollie payment ID (tr_…), not an order ID");
        }
    }

    @Override
    public ExportFormat exportFormat() {
        return new MollieExports();
    }

    @Override
    public String render(SendRequest send) {
        return requestBody(send, RefundLabels.of(send, settings));
    }

    @Override
    public boolean isRequestFor(SendRequest send, String stored) {
        return RefundLabels.underAnySettings(send)
                .anyMatch(labels -> requestBody(send, labels).equals(stored));
    }

    private String requestBody(SendRequest send, RefundLabels labels) {
        requirePaymentId(send.providerPaymentId());
        Money amount = send.amount();
        String orderNumber = labels.orderNumber(MAX_ORDER_NUMBER_LENGTH);
        String description =
                orderNumber + (orderNumber.isEmpty() || labels.reason().isEmpty() ? "" : ": ") + labels.reason();
        String value = BigDecimal.valueOf(amount.minor(), Money.decimals(amount.currency()))
                .toPlainString();
        Json metadata = Json.EMPTY
                .with(MollieRefund.PROVIDER_KEY_FIELD, send.providerKey().value())
                .withUnlessEmpty("order_number", orderNumber);
        return Json.EMPTY
                .with("amount", Json.EMPTY.with("currency", amount.currency()).with("value", value))
                .with("metadata", metadata)
                .withUnlessEmpty("description", Truncate.text(description, MAX_DESCRIPTION_LENGTH))
                .toJson();
    }

    @Override
    public ProviderResult send(SendRequest send) {
        String body = storedRequest(send);
        HttpRequest.Builder post = request(paymentPath(send.providerPaymentId()) + "/refunds")
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", send.providerKey().value());
        return MollieResponses.sendResult(send, http.exchange(post, "POST", body.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public ProviderResult lookUp(SendRequest send, LookupWay way) {
        String payment = paymentPath(send.providerPaymentId());
        if (way != LookupWay.PROVIDER_ID) {
            return RefundListSearch.search(
                    send,
                    contract().lookup().maxRequests(),
                    from -> get(refundsPagePath(payment, from)),
                    body -> MollieResponses.parsePage(send, body),
                    error -> MollieResponses.lookupResult(send, error));
        }
        String id = Objects.requireNonNull(send.providerRefundId(), "the provider refund ID is unknown");
        // Validate the id before it goes into a URL, because an operator may have typed it.
        return MollieRefund.ID_PATTERN.matcher(id).matches()
                ? MollieResponses.lookupByIdResult(send, get(payment + "/refunds/" + id))
                : new ProviderResult(new Unknown("provider_refund_id_malformed"), null);
    }

    // Mollie's endpoint for a single refund needs the payment's id. So list the account's refunds instead, starting at
    // this refund's id.
    @Override
    public ProviderResult find(String providerRefundId) {
        return MollieRefund.ID_PATTERN.matcher(providerRefundId).matches()
                ? MollieResponses.findInAccountResult(
                        providerRefundId, get("/v2/refunds?limit=1&from=" + providerRefundId))
                : new ProviderResult(new NotFound("not a valid Mollie refund ID"), null);
    }

    @Override
    public ProviderResult find(String providerRefundId, PaymentQuery presumedPayment) {
        String presumedPaymentId = presumedPayment.providerPaymentId();
        if (!MollieRefund.ID_PATTERN.matcher(providerRefundId).matches()
                || !MollieRefund.PAYMENT_ID.matcher(presumedPaymentId).matches()) {
            return find(providerRefundId);
        }
        ProviderResult inPayment = MollieResponses.findInPaymentResult(
                providerRefundId, get(paymentPath(presumedPaymentId) + "/refunds/" + providerRefundId));
        if (!(inPayment.outcome() instanceof NotFound)) {
            return inPayment;
        }
        ProviderResult anywhere = find(providerRefundId);
        return anywhere.reports().isEmpty() ? inPayment : anywhere;
    }

    @Override
    public FoundPayment findPayment(String id) throws PaymentReadException {
        Json payment = fetchPayment(id);
        Money captured = capturedAmount(payment);
        // A chargeback may be open or reversed, which only the list of chargebacks shows.
        boolean wasChargedBack =
                amountOrZero(payment, "amountChargedBack", captured).minor() > 0;
        long refunded = amountOrZero(payment, "amountRefunded", captured).minor();
        Money remaining = remainingAmount(payment, captured);
        if (wasChargedBack || (remaining != null && remaining.minor() + refunded < captured.minor())) {
            return new FoundPayment(id, captured);
        }
        if (refunded == 0) {
            return new FoundPayment(id, captured, 0L);
        }
        List<ProviderEvent> refunds = new ArrayList<>();
        FoundPayment found = fetchRefundsInto(paymentPath(id), refunds)
                ? FoundPayment.of(id, captured, refunded, refunds)
                : new FoundPayment(id, captured);
        return found.withRequests(2);
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        List<ProviderEvent> refunds = new ArrayList<>();
        List<Dispute> disputes = new ArrayList<>();
        PaymentHint total = null;
        Money limit = null;
        PaymentRead read;
        try {
            String path = paymentPath(query.providerPaymentId());
            Json payment = fetchPayment(query.providerPaymentId());
            Money captured = capturedAmount(payment);
            Capture capture = captureOf(payment);
            if (capture == Capture.AWAITED) {
                return new PaymentResult(PaymentRead.Described.uncollected(captured, capture));
            }
            Money refunded = amountOrZero(payment, "amountRefunded", captured);
            long chargedBack =
                    amountOrZero(payment, "amountChargedBack", captured).minor();
            boolean wasChargedBack = chargedBack > 0;
            total = new PaymentHint(List.of(query.providerPaymentId()), wasChargedBack ? null : refunded);
            if (wasChargedBack || payment.has("_links", "chargebacks") || query.key() == null) {
                fetchChargebacksInto(path, disputes);
                long listed = disputes.stream()
                        .filter(dispute -> dispute.status() != Dispute.Status.WON)
                        .mapToLong(dispute -> dispute.countedMinor(captured))
                        .sum();
                requireReadable(listed >= chargedBack, "amountChargedBack");
            }
            total = new PaymentHint(List.of(query.providerPaymentId()), refunded);
            // The refunds are listed even if amountRefunded is zero, because that total may leave out a queued refund.
            boolean complete = fetchRefundsInto(path, refunds);
            if (refunded.minor() > 0) {
                // Read the refunded total again, because the list may lag: if it lacks an older refund but has a new
                // one of the same amount, it still matches the first total, and only the later total shows the gap.
                Money later = amountOrZero(fetchJson(path), "amountRefunded", captured);
                refunded = later.minor() > refunded.minor() ? later : refunded;
                total = new PaymentHint(List.of(query.providerPaymentId()), refunded);
            }
            RefundCoverage listCoverage = RefundCoverage.assess(query, refunds, refunded.minor());
            Money remaining = remainingAmount(payment, captured);
            if (remaining != null) {
                long gone = Math.max(refunded.minor(), sumUnfailedMinor(refunds)) + chargedBack;
                limit = new Money(remaining.minor() + gone, captured.currency());
            }
            // A query without an idempotency key means that operators may be about to make a manual payout. Unless the
            // payment method explains the low limit, the missing amount may already have been refunded.
            boolean stopsTransfer = query.key() == null
                    && !PREPAID_METHODS.contains(payment.string("method"))
                    && remaining != null
                    && remaining.minor()
                            < Math.min(query.amount().minor(), captured.minor() - refunded.minor() - chargedBack);
            RefundCoverage verdict = (complete && !stopsTransfer) || listCoverage == RefundCoverage.CONTAINS_THIS_REFUND
                    ? listCoverage
                    : RefundCoverage.UNEXPLAINED;
            read = new PaymentRead.Described(
                    captured,
                    null,
                    disputes.stream().anyMatch(dispute -> dispute.status() == Dispute.Status.OPEN),
                    verdict,
                    verdict == RefundCoverage.UNEXPLAINED ? total : null,
                    PaymentRead.Split.NONE,
                    capture);
        } catch (PaymentReadException missing) {
            read = new PaymentRead.NoResponse(missing.notSent(), total);
        }
        return new PaymentResult(read, refunds, disputes, null, limit);
    }

    /** What Mollie can still refund; null if it does not say. It leaves the field out for a payment that has no refundable part. */
    private static @Nullable Money remainingAmount(Json payment, Money captured) {
        Money remaining = MollieRefund.amount(payment, "amountRemaining");
        if (remaining == null) {
            return PREPAID_METHODS.contains(payment.string("method")) ? new Money(0, captured.currency()) : null;
        }
        return remaining.currency().equals(captured.currency()) ? remaining : null;
    }

    private static long sumUnfailedMinor(List<ProviderEvent> refunds) {
        return refunds.stream()
                .map(event -> Objects.requireNonNull(event.refund()))
                .filter(refund -> refund.status() != ReportedRefund.Status.FAILED)
                .flatMap(refund -> Stream.ofNullable(refund.amount()))
                .mapToLong(Money::minor)
                .sum();
    }

    /** The captured amount, or the expected one while the money is on its way. */
    private static Money capturedAmount(Json payment) throws PaymentReadException {
        Money amount = requireField(MollieRefund.amount(payment, "amount"), "amount");
        return switch (captureOf(payment)) {
            case AWAITED -> amount;
            case DONE -> payment.has("amountCaptured") ? amountOrZero(payment, "amountCaptured", amount) : amount;
            case ENDED -> new Money(0, amount.currency());
        };
    }

    private static Capture captureOf(Json payment) throws PaymentReadException {
        // Example: 60.00 of 100.00 are captured. The status is that of the other 40.00: authorized, canceled or
        // expired.
        boolean isPartCaptured = payment.has("amountCaptured")
                && requireField(MollieRefund.amount(payment, "amountCaptured"), "amountCaptured")
                                .minor()
                        > 0;
        return switch (payment.string("status")) {
            case "paid" -> Capture.DONE;
            case "pending" -> Capture.AWAITED;
            case "authorized" -> isPartCaptured ? Capture.DONE : Capture.AWAITED;
            case "canceled", "expired" -> isPartCaptured ? Capture.DONE : Capture.ENDED;
            case "open", "failed" -> Capture.ENDED;
            default -> throw PaymentReadException.unreadable("status");
        };
    }

    private static Money amountOrZero(Json payment, String field, Money captured) throws PaymentReadException {
        return payment.has(field)
                ? requireField(MollieRefund.amount(payment, field), field)
                : new Money(0, captured.currency());
    }

    private void fetchChargebacksInto(String paymentPath, List<Dispute> disputes) throws PaymentReadException {
        Json page = fetchJson(paymentPath + "/chargebacks" + MAX_PAGE_SIZE_QUERY);
        for (Json item : requireField(page.items("_embedded", "chargebacks"), "_embedded.chargebacks")) {
            disputes.add(
                    requireField(MollieRefund.parseChargeback(item, null), "chargebacks.id or chargebacks.paymentId"));
        }
        requireReadable(MollieRefund.isLastPage(page), "_links.next");
    }

    /** Adds the payment's refunds to {@code refunds}, and returns whether the list was read to its end. */
    private boolean fetchRefundsInto(String paymentPath, List<ProviderEvent> refunds) throws PaymentReadException {
        Optional<String> from = Optional.empty();
        for (int pages = 0; pages < contract().lookup().maxRequests(); pages++) {
            Json page = fetchJson(refundsPagePath(paymentPath, from));
            requireField(MollieRefund.parsePage(page), MollieRefund.invalidFieldOfPage(page))
                    .forEach(refund -> refunds.add(refund.toEvent()));
            if (MollieRefund.isLastPage(page)) {
                return true;
            }
            from = MollieRefund.nextPageStartId(page);
            requireReadable(from.isPresent(), "_links.next");
        }
        return false;
    }

    private String paymentPath(String id) {
        requirePaymentId(id);
        return "/v2/payments/" + id;
    }

    private static String refundsPagePath(String paymentPath, Optional<String> from) {
        return paymentPath + "/refunds" + MAX_PAGE_SIZE_QUERY
                + from.map(id -> "&from=" + id).orElse("");
    }

    private Json fetchPayment(String id) throws PaymentReadException {
        Json payment = fetchJson(paymentPath(id));
        requireReadable(payment.string("id").equals(id), "id");
        return payment;
    }

    private Json fetchJson(String path) throws PaymentReadException {
        return Json.parse(PaymentReadException.requireOkBody(get(path), MollieResponses::readFailure));
    }

    private HttpResult get(String path) {
        return http.exchange(request(path), "GET", new byte[0]);
    }

    private HttpRequest.Builder request(String path) {
        return settings.request(path)
                .header("Authorization", "Bearer " + settings.get("api-key"))
                .header("User-Agent", "refund-fence");
    }
}
