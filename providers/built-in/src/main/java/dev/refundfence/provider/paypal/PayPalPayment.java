package dev.refundfence.provider.paypal;

import static dev.refundfence.provider.PaymentReadException.requireField;
import static dev.refundfence.provider.PaymentReadException.requireReadable;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.StopReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a PayPal payment (a capture) with its refunds and disputes, to learn whether money has gone back to the customer that we cannot
 * match to a refund or dispute. If so, the payment is <i>unexplained</i>, and no refund of it is sent.
 *
 * <p>Only an order lists refunds, and a subscription's capture has no order. But each refund shows the capture's refunded total. So if we
 * know one refund of 10.00, and PayPal shows it with a total of 40.00, then 30.00 are unexplained.
 */
final class PayPalPayment {

    private static final String ORDERS_PATH = "/v2/checkout/orders/";

    /** Reading a payment with more disputes than this fails, because each dispute takes a request to PayPal. */
    private static final int MAX_DISPUTES = 5;

    /** Recorded refunds that the PayPal order does not list are fetched one by one. If there are more than this, none is fetched. */
    private static final int MAX_UNLISTED_REFUNDS = 20;

    private static final Set<String> UNPAID_STATUSES = Set.of("DECLINED", "FAILED");

    private final PayPalApi api;
    private final PaymentQuery query;
    private final Supplier<List<String>> knownRefundIds;
    private final List<ProviderEvent> refunds = new ArrayList<>();
    private final List<Dispute> disputes = new ArrayList<>();
    private @Nullable PaymentHint refundedTotalHint;
    private @Nullable String captureOfOrder;

    PayPalPayment(PayPalApi api, PaymentQuery query, Supplier<List<String>> knownRefundIds) {
        this.api = api;
        this.query = query;
        this.knownRefundIds = knownRefundIds;
    }

    PaymentResult read(String capturePath) {
        PaymentRead read;
        try {
            HttpResult http = api.get(capturePath);
            HttpResult asOrder = fetchAsOrderIfMissing(api, query.providerPaymentId(), http);
            read = asOrder == null ? assessCapture(parseOkBody(http, "capture")) : redirectToCapture(asOrder);
        } catch (PaymentReadException missing) {
            read = new PaymentRead.NoResponse(missing.notSent(), refundedTotalHint);
        }
        return new PaymentResult(read, refunds, disputes, null, null, captureOfOrder);
    }

    /**
     * An order's id has the form of a capture's, so only PayPal can tell which of the two this is. Null if the capture was found, or if
     * there is no such order either.
     */
    static @Nullable HttpResult fetchAsOrderIfMissing(PayPalApi api, String id, HttpResult asCapture) {
        HttpResult asOrder = PayPalResponses.isMissingOrForbidden(asCapture) ? api.get(ORDERS_PATH + id) : null;
        return asOrder == null || PayPalResponses.isMissingOrForbidden(asOrder) ? null : asOrder;
    }

    private PaymentRead redirectToCapture(HttpResult order) throws PaymentReadException {
        try {
            captureOfOrder = onlyCaptureOf(query.providerPaymentId(), order);
            String why = "provider_payment_id is a PayPal order, whose capture is " + captureOfOrder;
            return new PaymentRead.NoResponse(new NotSent(StopReason.PAYMENT_NOT_FOUND, why, null));
        } catch (IllegalArgumentException notOneCapture) {
            return new PaymentRead.NoResponse(
                    new NotSent(StopReason.PAYMENT_NOT_FOUND, String.valueOf(notOneCapture.getMessage()), null));
        }
    }

    /** The path of the capture's order; null if it names none, as a subscription's capture does. */
    static @Nullable String orderPath(Json capture) {
        String id = capture.string("supplementary_data", "related_ids", "order_id");
        return PayPalRefund.ID_PATTERN.matcher(id).matches() ? ORDERS_PATH + id : null;
    }

    static FoundPayment parseFoundPayment(String id, HttpResult http) throws PaymentReadException {
        Json capture = parseOkBody(http, "capture");
        // A capture shows no refunded total, and counts as refunded after a chargeback too.
        boolean isUntouched = capture.string("status").equals("COMPLETED");
        return new FoundPayment(id, capturedAmount(id, capture), isUntouched ? 0L : null);
    }

    /** The id of the order's only capture, leaving out declined and failed ones. Rejects an order with none or several. */
    static String onlyCaptureOf(String orderId, HttpResult http) throws PaymentReadException {
        Json order = parseOkBody(http, "order");
        List<String> ids = PayPalRefund.items(order, "purchase_units").stream()
                .flatMap(unit -> PayPalRefund.items(unit, "payments", "captures").stream())
                .filter(capture -> !UNPAID_STATUSES.contains(capture.string("status")))
                .map(capture -> capture.string("id"))
                .toList();
        requireReadable(
                order.string("id").equals(orderId) && ids.stream().allMatch(PayPalRefund.ID_PATTERN.asMatchPredicate()),
                "id or captures.id");
        if (ids.size() != 1) {
            throw new IllegalArgumentException("provider_payment_id is a PayPal order with "
                    + (ids.isEmpty()
                            ? "no capture; capture it first"
                            : "several captures; register each capture as a separate payment: "
                                    + String.join(", ", ids)));
        }
        return ids.getFirst();
    }

    /** The capture's amount, even while it is pending; zero if it has failed. */
    private static Money capturedAmount(String id, Json capture) throws PaymentReadException {
        requireReadable(capture.string("id").equals(id), "id");
        Money amount = requireField(PayPalRefund.amount(capture, "amount"), "amount");
        return stateOf(capture) == Capture.ENDED ? new Money(0, amount.currency()) : amount;
    }

    private static Capture stateOf(Json capture) throws PaymentReadException {
        String status = statusOf(capture);
        if (UNPAID_STATUSES.contains(status)) {
            return Capture.ENDED;
        }
        return switch (status) {
            case "PENDING" -> isHeldForDispute(capture) ? Capture.DONE : Capture.AWAITED;
            case "COMPLETED", "PARTIALLY_REFUNDED", "REFUNDED" -> Capture.DONE;
            default -> throw PaymentReadException.unreadable("status");
        };
    }

    /** A capture that was refunded while it was pending will not complete. */
    private static String statusOf(Json capture) {
        return capture.string("status").equals("PENDING")
                        && capture.string("status_details", "reason").equals("REFUNDED")
                ? "REFUNDED"
                : capture.string("status");
    }

    /** During a dispute PayPal holds the money, and shows the capture as pending. */
    private static boolean isHeldForDispute(Json capture) {
        return capture.string("status").equals("PENDING")
                && Set.of("BUYER_COMPLAINT", "CHARGEBACK").contains(capture.string("status_details", "reason"));
    }

    private PaymentRead assessCapture(Json capture) throws PaymentReadException {
        Money amount = capturedAmount(query.providerPaymentId(), capture);
        Capture state = stateOf(capture);
        if (state != Capture.DONE) {
            return PaymentRead.Described.uncollected(amount, state);
        }
        String status = statusOf(capture);
        // A capture shows no refunded total, so its status gives only a lower bound, in minor units.
        long minRefunded = switch (status) {
            case "PARTIALLY_REFUNDED" -> 1;
            case "REFUNDED" -> amount.minor();
            default -> 0;
        };
        List<String> ids = List.of(query.providerPaymentId());
        // The refunded total to give the application if the read fails or we cannot match all refunded money to
        // refunds. For a partly refunded capture it is unknown, so give zero, which leaves the refundable balance alone
        // and only causes another read.
        refundedTotalHint = minRefunded == 0
                ? null
                : new PaymentHint(ids, status.equals("REFUNDED") ? amount : new Money(0, amount.currency()));
        List<PayPalRefund> listed = fetchRefundsInOrder(orderPath(capture));
        List<PayPalRefund> all = new ArrayList<>(Objects.requireNonNullElse(listed, List.of()));
        all.forEach(refund -> refunds.add(refund.toListEvent()));
        boolean foundAllKnown = fetchUnlistedRefundsInto(all);
        // Add the refunds that were fetched by id only if there is no order list, because that list alone must add up
        // to the refunded total. A failed refund is always added, so that our records learn of the failure.
        all.stream()
                .skip(listed == null ? 0 : listed.size())
                .filter(refund -> listed == null || refund.parsed().status() == Status.FAILED)
                .forEach(refund -> refunds.add(refund.toListEvent()));
        long total = all.stream()
                .flatMap(refund -> Stream.ofNullable(refund.captureRefundedTotal()))
                .mapToLong(Money::minor)
                .max()
                .orElse(0);
        if (total > minRefunded) {
            refundedTotalHint = new PaymentHint(ids, new Money(total, amount.currency()));
        }
        var disputeReader = new PayPalDisputes(query.providerPaymentId(), listed == null ? all : listed);
        long listedMinor = disputeReader.listedMinor();
        // During an inquiry, PayPal accepts only a refund of all that is left, which ends the inquiry. So an inquiry
        // counts as a dispute if it stands in the way of this payout, or explains the capture's status.
        boolean countsInquiry = isHeldForDispute(capture)
                || minRefunded > listedMinor
                || (query.amount().minor() > 0
                        && (query.key() == null || query.amount().minor() < amount.minor() - listedMinor));
        List<Json> cases = fetchDisputes();
        for (Json dispute : cases) {
            if (countsInquiry || !PayPalDisputes.isOpenInquiry(dispute)) {
                disputes.add(disputeReader.parse(dispute, amount, cases.size() > 1));
            }
        }
        // PayPal shows a capture as refunded after a chargeback too, so disputed money is deducted from the total.
        long lost = disputes.stream()
                .filter(dispute -> dispute.status() != Dispute.Status.WON)
                .mapToLong(dispute -> dispute.countedMinor(amount))
                .sum();
        // PARTIALLY_REFUNDED may remain after the only refund has failed. So that status is ignored if the order lists
        // any refund.
        long minRefundedByStatus = minRefunded == 1 && listed != null && !listed.isEmpty() ? 0 : minRefunded;
        RefundCoverage verdict = RefundCoverage.assess(query, refunds, Math.max(minRefundedByStatus, total) - lost);
        boolean mayLackARefund = listed == null
                && !(foundAllKnown && all.stream().allMatch(PayPalPayment::showsRefundedTotalOrHasFailed));
        if ((disputeReader.hasUnclearOutcome() || mayLackARefund) && verdict == RefundCoverage.EXPLAINED) {
            verdict = RefundCoverage.UNEXPLAINED;
        }
        return new PaymentRead.Described(
                amount,
                null,
                isHeldForDispute(capture)
                        || disputes.stream().anyMatch(dispute -> dispute.status() == Dispute.Status.OPEN),
                verdict,
                verdict == RefundCoverage.UNEXPLAINED ? refundedTotalHint : null,
                PaymentRead.Split.NONE);
    }

    /** The capture's refunds in the PayPal order at that path; null if the path is null, or PayPal does not show the order to us. */
    private @Nullable List<PayPalRefund> fetchRefundsInOrder(@Nullable String order) throws PaymentReadException {
        HttpResult http = order == null ? null : api.get(order);
        return http == null || PayPalResponses.isMissingOrForbidden(http)
                ? null
                : requireField(
                        PayPalRefund.parseFromOrder(parseOkBody(http, "order"), query.providerPaymentId(), query.key()),
                        "purchase_units.payments");
    }

    /**
     * Fetches by id each refund that is in our records but not in {@code found}, and adds it. Returns whether PayPal has shown them all.
     */
    private boolean fetchUnlistedRefundsInto(List<PayPalRefund> found) throws PaymentReadException {
        List<String> unlisted = new ArrayList<>(knownRefundIds.get());
        found.forEach(refund -> unlisted.remove(refund.id()));
        if (unlisted.size() > MAX_UNLISTED_REFUNDS) {
            return false;
        }
        int expected = found.size() + unlisted.size();
        for (String id : unlisted) {
            HttpResult http =
                    PayPalRefund.ID_PATTERN.matcher(id).matches() ? api.get("/v2/payments/refunds/" + id) : null;
            if (http != null && !PayPalResponses.isMissingOrForbidden(http)) {
                Json body = parseOkBody(http, "refund");
                PayPalRefund refund = requireField(
                        PayPalRefund.parse(body, query.providerPaymentId()),
                        PayPalRefund.invalidField(body, query.providerPaymentId()));
                if (refund.id().equals(id)
                        && refund.parsed().providerPaymentId().equals(query.providerPaymentId())) {
                    found.add(refund);
                }
            }
        }
        return found.size() == expected;
    }

    private static boolean showsRefundedTotalOrHasFailed(PayPalRefund refund) {
        return refund.captureRefundedTotal() != null || refund.parsed().status() == Status.FAILED;
    }

    private List<Json> fetchDisputes() throws PaymentReadException {
        Json page = fetch("/v1/customer/disputes?disputed_transaction_id=" + query.providerPaymentId(), "disputes");
        // PayPal may omit "items" if there are no disputes. The page must then have nothing but links and counts.
        requireReadable(
                page.has()
                        && (page.has("items")
                                || List.of("links", "total_items", "total_pages")
                                        .containsAll(page.fieldNames())),
                "disputes.items");
        requireReadable(
                PayPalRefund.items(page, "links").stream()
                        .noneMatch(link -> link.string("rel").equals("next")),
                "disputes.links");
        List<Json> items = page.has("items") ? requireField(page.items("items"), "disputes.items") : List.of();
        requireReadable(
                items.size() <= MAX_DISPUTES
                        && items.size() >= Objects.requireNonNullElse(page.number("total_items"), 0L),
                "disputes.total_items");
        List<Json> fetched = new ArrayList<>();
        for (Json item : items) {
            String id = item.string("dispute_id");
            requireReadable(PayPalRefund.ID_PATTERN.matcher(id).matches(), "dispute_id");
            // The list does not show how a dispute ended, so each one is fetched.
            Json dispute = fetch("/v1/customer/disputes/" + id, "dispute");
            requireReadable(dispute.string("dispute_id").equals(id), "dispute_id");
            fetched.add(dispute);
        }
        return fetched;
    }

    private Json fetch(String path, String resource) throws PaymentReadException {
        return parseOkBody(api.get(path), resource);
    }

    private static Json parseOkBody(HttpResult http, String resource) throws PaymentReadException {
        return Json.parse(
                PaymentReadException.requireOkBody(http, response -> PayPalResponses.readFailure(response, resource)));
    }
}
