package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.PaymentReadException.requireField;
import static dev.refundfence.provider.PaymentReadException.requireReadable;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.NeverSent;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.PaymentRead.Split;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ProviderGateway.Neighbors;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.stripe.StripeBody.StripeRefund;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads one Stripe payment (a payment intent, or a charge that has none) with its refunds and disputes, so that the application knows how
 * much has already gone back to the customer. A {@link PaymentHint} reports a refunded total that is still to be checked.
 *
 * <p>If 90.00 of an authorised 250.00 are captured, the other 160.00 are the <i>released rest</i>. Before API version 2025-03-31, Stripe
 * lists that as the payment's first refund, although it moves no money. {@link #kindOf} tells it from a real refund.
 */
final class StripePayments {

    private static final String EXPAND = "expand%5B%5D=";
    private static final String LATEST_CHARGE_FIELD = "latest_charge";
    private static final String UNCAPTURED_RELEASE_CATEGORY = "partial_capture_reversal";
    private static final String PLATFORM_TRANSFER_MESSAGE =
            "the charge is a transfer from a Connect platform, so its refund would pay the platform and not the customer";
    private static final int MAX_PAGE_SIZE = 100;

    private final String paymentId;
    private final @Nullable String seller;
    private final Function<String, HttpResult> get;
    private final int maxPages;
    private final List<StripeBody> listedRefunds = new ArrayList<>();
    private final List<Dispute> disputes = new ArrayList<>();
    private @Nullable PaymentHint refundedTotalHint;
    private boolean isListBelowTotal;
    // The charge's amount_refunded as last read, and the released rest that it includes.
    private @Nullable Money refundedTotal;
    private long releasedMinor;

    private enum EntryKind {
        REFUND,
        UNCAPTURED_RELEASE,
        /** The listed refund has the charge's uncaptured amount, but no balance transaction to prove that it only released that amount. */
        PRESUMED_RELEASE,
        /** Stripe did not answer a request that was needed to tell a real refund from the release of an uncaptured amount. */
        UNDETERMINED
    }

    private StripePayments(String paymentId, @Nullable String seller, Function<String, HttpResult> get, int maxPages) {
        this.seller = seller;
        this.paymentId = paymentId;
        this.get = get;
        this.maxPages = maxPages;
    }

    /**
     * Reads the payment with its charge, in one request. Disputes are listed only if the charge has had one. Refunds
     * are listed unless both the charge and our records show none. If anything is refunded, the charge and the list are
     * read a second time. {@code get} requests a path, and {@code maxPages} limits the list of refunds.
     */
    static PaymentResult read(PaymentQuery query, int maxPages, Function<String, HttpResult> get) {
        StripePayments payment = new StripePayments(query.providerPaymentId(), query.seller(), get, maxPages);
        PaymentRead read;
        try {
            read = payment.read(query);
        } catch (PaymentReadException missing) {
            read = new PaymentRead.NoResponse(missing.notSent(), payment.refundedTotalHint);
        }
        Money total = payment.refundedTotal;
        Long refundedMinor = total == null ? null : Math.max(0, total.minor() - payment.releasedMinor);
        return new PaymentResult(read, payment.listedRefundsAsEvents(), payment.disputes, refundedMinor);
    }

    /** See {@link dev.refundfence.provider.ProviderGateway#findPayment}. The id must be valid. Takes one request, and a
     * second if the payment has more refunds than the ten that Stripe includes in a charge. */
    static FoundPayment findPayment(String id, @Nullable String seller, Function<String, HttpResult> get)
            throws PaymentReadException {
        StripePayments payment = new StripePayments(id, seller, get, 1);
        return payment.toFoundPayment(payment.fetchWithRefunds());
    }

    /** See {@link dev.refundfence.provider.ProviderGateway#listPaymentsNextTo}. The id must be valid. */
    static Map<String, FoundPayment> listNextTo(
            String id, @Nullable String seller, Neighbors which, Function<String, HttpResult> get)
            throws PaymentReadException {
        var cursor = new StripePayments(id, seller, get, 1);
        // Stripe lists the newest payment first.
        StripeBody page = cursor.fetchPayments("?limit=" + MAX_PAGE_SIZE
                + (which == Neighbors.OLDER ? "&starting_after=" : "&ending_before=") + id
                + "&" + EXPAND + "data." + cursor.refundsField());
        Map<String, FoundPayment> found = new HashMap<>();
        for (StripeBody item : requireField(page.items(), "data")) {
            fromListItem(item).ifPresent(payment -> found.put(item.string("id"), payment));
        }
        return found;
    }

    /** Empty if the payment must be fetched by its ID, which then gives the missing refunds or the error. */
    private static Optional<FoundPayment> fromListItem(StripeBody item) {
        // This reader makes no request. Any that it needs fails, as if there were no room for it in the rate limit.
        var payment = new StripePayments(item.string("id"), null, _ -> new NeverSent("too_many_requests"), 1);
        try {
            return Optional.of(payment.toFoundPayment(item));
        } catch (PaymentReadException | IllegalArgumentException needsOwnRequest) {
            return Optional.empty();
        }
    }

    /**
     * See {@link dev.refundfence.provider.ProviderGateway#readPaymentInOneRequest}. Returns null unless the charge includes all its
     * refunds, and they have finished and add up to its total. A dispute or a partial capture also needs {@link #read}.
     */
    static @Nullable PaymentResult readInOneRequest(PaymentQuery query, Function<String, HttpResult> get) {
        var reader = new StripePayments(query.providerPaymentId(), query.seller(), get, 1);
        try {
            StripeBody payment = reader.fetchWithRefunds();
            if (reader.isChargeOfIntent(payment)
                    || !reader.includedRefunds(payment).isLastPage()) {
                return null;
            }
            FoundPayment found = reader.toFoundPayment(payment);
            Long refundedMinor = found.refundedMinor();
            if (refundedMinor == null || refundedMinor == 0) {
                return null;
            }
            PaymentRead read = reader.describe(payment, found.captured(), RefundCoverage.EXPLAINED);
            return new PaymentResult(read, reader.listedRefundsAsEvents(), List.of(), refundedMinor);
        } catch (PaymentReadException missing) {
            return new PaymentResult(new PaymentRead.NoResponse(missing.notSent()));
        }
    }

    private FoundPayment toFoundPayment(StripeBody found) throws PaymentReadException {
        if (!isChargeOfIntent(found)) {
            return toFoundPayment(paymentId, found);
        }
        // A later charge may have paid the same payment intent. But a client that sends the failed charge's id
        // evidently does not know of that success, so reject the id instead of replacing it by the intent's.
        if (found.string("status").equals("failed")) {
            throw new IllegalArgumentException(
                    "provider_payment_id is a failed charge; use the charge that succeeded, or its payment intent (pi_…)");
        }
        String intent = found.idIn("payment_intent");
        requireReadable(StripeRequest.isPaymentId(intent) && !StripeRequest.isChargeId(intent), "payment_intent");
        // An intent has at most one charge that has not failed, so that charge's amounts are the intent's.
        return toFoundPayment(intent, found);
    }

    private FoundPayment toFoundPayment(String storedId, StripeBody payment) throws PaymentReadException {
        Money captured = capturedAmount(payment);
        if (captureOf(payment) != Capture.DONE) {
            return new FoundPayment(storedId, captured, 0L);
        }
        // The refunded total leaves out disputed money, and may include the released rest of a partial capture.
        StripeBody charge = chargeOf(payment);
        Long refunded = charge.nonNegativeNumber("amount_refunded");
        Money total = refunded != null
                        && Objects.equals(charge.booleanField("disputed"), false)
                        && (refunded == 0 || charge.uncapturedAmount() == 0)
                ? StripeAmounts.fromWire(refunded, captured.currency())
                : null;
        if (total == null || total.minor() == 0) {
            return new FoundPayment(storedId, captured, total == null ? null : Long.valueOf(0));
        }
        if (includedRefunds(payment).isLastPage()) {
            addRefunds(includedRefunds(payment));
            return FoundPayment.of(storedId, captured, total.minor(), listedRefundsAsEvents());
        }
        FoundPayment found = fetchAndAddRefunds()
                ? FoundPayment.of(storedId, captured, total.minor(), listedRefundsAsEvents())
                : new FoundPayment(storedId, captured);
        return found.withRequests(2);
    }

    /** The page of refunds in the payment's charge. It has no fields unless the request expanded {@link #refundsField}. */
    private StripeBody includedRefunds(StripeBody payment) {
        return chargeOf(payment).object("refunds");
    }

    // They get no PaymentHint, because a hint would make the application read this payment again.
    private List<ProviderEvent> listedRefundsAsEvents() {
        return listedRefunds.stream()
                .map(item -> Objects.requireNonNull(StripeResponses.toEvent(item.string("id"), item, null)))
                .toList();
    }

    /**
     * Looks up a refund by Stripe's id, whoever made it. The id must be valid. If its payment had to be read, to check that the refund is
     * not just the release of an uncaptured amount, the result also has that payment's refunded total.
     */
    static ProviderResult findRefund(
            String id, @Nullable String seller, int maxPages, Function<String, HttpResult> get) {
        HttpResult http = get.apply(StripeGateway.REFUNDS_PATH + "/" + id);
        ProviderResult result = StripeResponses.findResult(id, http);
        if (result.reports().isEmpty() || !(http instanceof Replied response)) {
            return result;
        }
        StripeRefund refund =
                Objects.requireNonNull(StripeBody.parse(response.body()).parseRefund());
        StripePayments payment = new StripePayments(refund.paymentId(), seller, get, maxPages);
        return switch (payment.fetchKindOf(refund, false)) {
            case REFUND ->
                payment.refundedTotalHint == null
                        ? result
                        : ProviderResult.fromFoundRefund(
                                id,
                                StripeResponses.toEvent(
                                        id, StripeBody.parse(response.body()), payment.refundedTotalHint));
            case UNCAPTURED_RELEASE -> new ProviderResult(new Failed(id, UNCAPTURED_RELEASE_CATEGORY), null);
            case PRESUMED_RELEASE ->
                new ProviderResult(new Declined(UNCAPTURED_RELEASE_CATEGORY), null, result.reports());
            // The entry may be just the release of an uncaptured amount. As Unknown, it lowers the payment's refundable
            // balance only until a later lookup decides that. As a real refund, it would lower the balance for good.
            case UNDETERMINED -> new ProviderResult(new Unknown("the refund's payment could not be read"), null);
        };
    }

    /**
     * Looks our refund up in the payment's list. If {@code maxRequests} leaves room, a further request checks whether the oldest entry is
     * just the release of an uncaptured amount, which is then left out of the refunds that are returned.
     */
    static ProviderResult lookUp(SendRequest send, int maxRequests, Function<String, HttpResult> get) {
        List<HttpResult> responses = new ArrayList<>();
        Function<String, HttpResult> limited = path -> {
            if (responses.size() == maxRequests) {
                return new NeverSent("too_many_requests");
            }
            responses.add(get.apply(path));
            return responses.getLast();
        };
        StripePayments payment = new StripePayments(send.providerPaymentId(), send.seller(), limited, maxRequests);
        ProviderResult result = StripeResponses.searchRefundList(
                send, maxRequests, last -> limited.apply(payment.refundsPagePath(last)));
        if (result.reports().isEmpty() || !(responses.getLast() instanceof Replied response)) {
            return result;
        }
        StripeBody page = StripeBody.parse(response.body());
        List<StripeBody> items = page.items();
        StripeRefund oldest =
                items == null || items.isEmpty() ? null : items.getLast().parseRefund();
        EntryKind kind = oldest == null || !page.isLastPage() ? EntryKind.REFUND : payment.fetchKindOf(oldest, true);
        if (oldest == null || kind == EntryKind.REFUND || kind == EntryKind.UNDETERMINED) {
            return result;
        }
        List<ProviderEvent> others = result.reports().stream()
                .filter(report -> !report.id().equals(oldest.id()))
                .toList();
        return new ProviderResult(result.outcome(), result.response(), others);
    }

    private PaymentRead read(PaymentQuery query) throws PaymentReadException {
        StripeBody payment = fetchPayment();
        Money captured = capturedAmount(payment);
        Capture capture = captureOf(payment);
        if (capture != Capture.DONE || captured.minor() == 0) {
            return PaymentRead.Described.uncollected(captured, capture);
        }
        StripeBody charge = chargeOf(payment);
        requireReadable(charge.json().has(), LATEST_CHARGE_FIELD);
        long refunded = readRefundedTotalAndSetHint(charge, captured.currency());
        if (requireField(charge.booleanField("disputed"), "disputed")) {
            fetchAndAddDisputes();
        }
        Money total = StripeAmounts.fromWire(refunded, captured.currency());
        Long ours = query.knownRefundedMinor();
        boolean matchesOurRecords = ours != null && total != null && total.minor() == ours;
        // The list is skipped only if Stripe and our records both show zero. Equal totals above zero prove nothing: one
        // of our refunds may have come back, and somebody else made one of the same amount.
        RefundCoverage refunds = matchesOurRecords && refunded == 0
                ? RefundCoverage.EXPLAINED
                : listAndAssessRefunds(query, charge, captured.currency(), matchesOurRecords);
        return describe(payment, captured, refunds);
    }

    private PaymentRead describe(StripeBody payment, Money captured, RefundCoverage refunds) {
        StripeBody charge = chargeOf(payment);
        return new PaymentRead.Described(
                captured,
                charge.idIn("source_transfer").isEmpty() ? null : PLATFORM_TRANSFER_MESSAGE,
                disputes.stream().anyMatch(dispute -> dispute.status() == Dispute.Status.OPEN),
                refunds,
                isListBelowTotal ? refundedTotalHint : null,
                splitOf(payment, charge));
    }

    /** The captured amount, or the expected one while the money is on its way. */
    private Money capturedAmount(StripeBody payment) throws PaymentReadException {
        Capture capture = captureOf(payment);
        String received = StripeRequest.isChargeId(paymentId) ? "amount_captured" : "amount_received";
        String field = capture == Capture.AWAITED ? "amount" : received;
        long wire = capture == Capture.ENDED ? 0 : requireField(payment.nonNegativeNumber(field), field);
        return requireField(StripeAmounts.fromWire(wire, payment.string("currency")), "currency");
    }

    private Capture captureOf(StripeBody payment) throws PaymentReadException {
        if (StripeRequest.isChargeId(paymentId)) {
            return captureOfCharge(payment);
        }
        // Example: 60.00 of 100.00 are captured, and the intent stays in requires_capture for the rest.
        if (requireField(payment.nonNegativeNumber("amount_received"), "amount_received") > 0) {
            return Capture.DONE;
        }
        return switch (payment.string("status")) {
            case "processing", "requires_capture" -> Capture.AWAITED;
            case "requires_payment_method", "requires_confirmation", "requires_action", "canceled" -> Capture.ENDED;
            default -> Capture.DONE;
        };
    }

    // The status decides, because a bank debit's charge may show a captured amount while it is pending, or after it has
    // failed.
    private static Capture captureOfCharge(StripeBody charge) throws PaymentReadException {
        return switch (charge.string("status")) {
            case "pending" -> Capture.AWAITED;
            case "failed" -> Capture.ENDED;
            case "succeeded" -> {
                if (!Objects.equals(charge.booleanField("captured"), false)) {
                    yield Capture.DONE;
                }
                yield Objects.equals(charge.booleanField("refunded"), true) ? Capture.ENDED : Capture.AWAITED;
            }
            default -> throw PaymentReadException.unreadable("status");
        };
    }

    private Split splitOf(StripeBody payment, StripeBody charge) {
        // Take the fee from the charge and not the intent, because a capture may have changed it.
        Long fee = charge.nonNegativeNumber("application_fee_amount");
        boolean hasFee = fee != null && fee > 0;
        // A charge that was made with the old parameter "destination" may name only its transfer.
        if (payment.idIn("transfer_data", "destination").isEmpty()
                && charge.idIn("transfer_data", "destination").isEmpty()
                && charge.idIn("transfer").isEmpty()) {
            // The fee of a merchant's own charge went to another platform, so we cannot give it back.
            return hasFee && seller != null ? Split.FEE : Split.NONE;
        }
        return hasFee ? Split.TRANSFER_AND_FEE : Split.TRANSFER;
    }

    /**
     * Returns the charge's refunded total in Stripe's unit. Also keeps it in {@link #refundedTotalHint}, which the application gets if the
     * read fails or the listed refunds add up to less.
     */
    private long readRefundedTotalAndSetHint(StripeBody charge, String currency) throws PaymentReadException {
        long refunded = requireField(charge.nonNegativeNumber("amount_refunded"), "amount_refunded");
        requireReadable(charge.nonNegativeNumber("amount") != null, "amount");
        requireReadable(charge.nonNegativeNumber("amount_captured") != null, "amount_captured");
        Money total = StripeAmounts.fromWire(refunded, currency);
        refundedTotal = total;
        // The total of a disputed or partly captured charge does not say what has left. Hint at zero instead,
        // which leaves the refundable balance alone and only makes it read the payment again.
        boolean isTotalTrusted = !requireField(charge.booleanField("disputed"), "disputed")
                && total != null
                && charge.uncapturedAmount() == 0;
        refundedTotalHint = new PaymentHint(List.of(paymentId), isTotalTrusted ? total : new Money(0, currency));
        return refunded;
    }

    // Fetches the disputes, because the charge's flag "disputed" stays set after an inquiry or a won dispute, which
    // stop no refund.
    private void fetchAndAddDisputes() throws PaymentReadException {
        StripeBody page = fetch(listPath("/v1/disputes"), "Disputes");
        List<StripeBody> items = requireField(page.items(), "disputes.data");
        requireReadable(page.isLastPage() && !items.isEmpty(), "disputes.has_more or disputes.data");
        for (StripeBody item : items) {
            Dispute dispute = requireField(item.dispute(null), "disputes.id or disputes.charge");
            if (!item.isInquiry()) {
                disputes.add(dispute);
            }
        }
    }

    /**
     * Lists the refunds into {@link #listedRefunds}, without the release of an uncaptured amount, and judges whether they account for the charge's
     * refunded total.
     */
    private RefundCoverage listAndAssessRefunds(
            PaymentQuery query, StripeBody charge, String currency, boolean matchesOurRecords)
            throws PaymentReadException {
        boolean complete = fetchAndAddRefunds();
        List<StripeRefund> entries = listedRefunds.stream()
                .map(item -> Objects.requireNonNull(item.parseRefund()))
                .toList();
        EntryKind oldest = complete && !entries.isEmpty() ? kindOf(entries.getLast(), charge, true) : EntryKind.REFUND;
        if (oldest != EntryKind.REFUND) {
            listedRefunds.removeLast();
            Money released = entries.getLast().amount();
            releasedMinor = released == null ? 0 : released.minor();
        }
        ProviderKey key = query.key();
        if (key != null && entries.stream().anyMatch(entry -> key.value().equals(entry.providerKey()))) {
            return RefundCoverage.CONTAINS_THIS_REFUND;
        }
        boolean mayHavePaidAlready = oldest == EntryKind.PRESUMED_RELEASE
                && mayAlreadyHavePaidCustomer(entries.getLast().amount(), query);
        // The list was fetched after the charge's refunded total, so its sum may be higher. Failed refunds are left
        // out, because their amount could hide a refund that the list still lacks.
        long listedSum = entries.stream()
                .filter(entry -> !hasFailed(entry))
                .mapToLong(StripeRefund::wireAmount)
                .sum();
        // If the list is too long to read, it is enough that Stripe's refunded total equals the sum of the refunds in
        // our records. That does not hold after a partial capture, whose total may include the uncaptured amount.
        if (!complete && matchesOurRecords && charge.uncapturedAmount() == 0) {
            return RefundCoverage.EXPLAINED;
        }
        long refunded = requireField(charge.nonNegativeNumber("amount_refunded"), "amount_refunded");
        isListBelowTotal = listedSum < refunded;
        // The sublist leaves out the last entry if that only released an uncaptured amount.
        if (!complete
                || mayHavePaidAlready
                || isListBelowTotal
                || sumsBelowOurRecords(entries.subList(0, listedRefunds.size()), query)) {
            return RefundCoverage.UNEXPLAINED;
        }
        // Read the refunded total again, because the list may lag: if it lacks an older refund but has a new one of the
        // same amount, it still matches the first total, and only the later total shows the gap. This is needed even if
        // total, list and our records agree, because our records may have a refund that has since failed.
        if (refunded > 0) {
            StripeBody later = chargeOf(fetchPayment());
            isListBelowTotal = listedSum < readRefundedTotalAndSetHint(later, currency);
            if (requireField(later.booleanField("disputed"), "disputed")
                    && !requireField(charge.booleanField("disputed"), "disputed")) {
                fetchAndAddDisputes();
            }
            // The refunded total is also unchanged if a listed refund has since failed and a new one has its amount. So
            // list again.
            return isListBelowTotal || refetchAndMergeChanges(entries)
                    ? RefundCoverage.UNEXPLAINED
                    : RefundCoverage.EXPLAINED;
        }
        return RefundCoverage.EXPLAINED;
    }

    /** Refetches the first page. Returns whether any refund is new or failed since {@code before}; those go into {@link #listedRefunds}. */
    private boolean refetchAndMergeChanges(List<StripeRefund> before) throws PaymentReadException {
        List<StripeBody> changed = new ArrayList<>();
        for (StripeBody item :
                requireField(fetch(refundsPagePath(Optional.empty()), "Refunds").items(), "refunds.data")) {
            StripeRefund now = requireField(item.parseRefund(), "refunds." + item.invalidRefundField());
            if (before.stream().noneMatch(then -> then.id().equals(now.id()) && hasFailed(then) == hasFailed(now))) {
                changed.add(item);
                listedRefunds.removeIf(old -> now.id().equals(old.string("id")));
            }
        }
        listedRefunds.addAll(0, changed);
        return !changed.isEmpty();
    }

    /** Whether the list, even with its failed refunds, adds up to less than the refunds in our records. */
    private static boolean sumsBelowOurRecords(List<StripeRefund> entries, PaymentQuery query) {
        long listed = 0;
        for (StripeRefund entry : entries) {
            Money amount = entry.amount();
            if (amount == null || !amount.currency().equals(query.amount().currency())) {
                return false;
            }
            listed += amount.minor();
        }
        return listed < Objects.requireNonNullElse(query.knownRefundedMinor(), 0L);
    }

    // Whether a listed refund of this amount may already have paid the customer what we are about to pay: true if the
    // amounts are equal. Before a manual bank transfer (a query without an idempotency key), a larger refund counts
    // too, because Stripe rejects an excessive refund but cannot stop a transfer.
    private static boolean mayAlreadyHavePaidCustomer(@Nullable Money entry, PaymentQuery query) {
        return query.amount().equals(entry)
                || (query.key() == null
                        && entry != null
                        && query.amount().minor() > 0
                        && entry.minor() > query.amount().minor());
    }

    /** Fills {@link #listedRefunds}, newest first. Returns false if the list has more than {@link #maxPages} pages. */
    private boolean fetchAndAddRefunds() throws PaymentReadException {
        Optional<String> last = Optional.empty();
        for (int pages = 0; pages < maxPages; pages++) {
            StripeBody page = fetch(refundsPagePath(last), "Refunds");
            Optional<String> lastOfPage = addRefunds(page);
            if (page.isLastPage()) {
                return true;
            }
            last = lastOfPage.isPresent() ? lastOfPage : last;
        }
        return false;
    }

    /** Adds the page to {@link #listedRefunds}, and returns the ID of its last refund. */
    private Optional<String> addRefunds(StripeBody page) throws PaymentReadException {
        Optional<String> last = Optional.empty();
        for (StripeBody item : requireField(page.items(), "refunds.data")) {
            last = Optional.of(requireField(item.parseRefund(), "refunds." + item.invalidRefundField())
                    .id());
            listedRefunds.add(item);
        }
        return last;
    }

    /** Fetches the charge, to tell whether this is a real refund or only the release of an uncaptured amount. */
    private EntryKind fetchKindOf(StripeRefund refund, boolean knownAsOldest) {
        if (cannotBeUncapturedRelease(refund) || !StripeRequest.isPaymentId(paymentId)) {
            return EntryKind.REFUND;
        }
        try {
            StripeBody payment = fetchPayment();
            Long refunded = chargeOf(payment).nonNegativeNumber("amount_refunded");
            Money total = refunded == null ? null : StripeAmounts.fromWire(refunded, payment.string("currency"));
            // The refunded total leaves out disputed money. So give the application zero for a disputed charge, which
            // only makes it read the whole payment with its disputes.
            boolean disputed = Boolean.TRUE.equals(chargeOf(payment).booleanField("disputed"));
            refundedTotalHint = total == null
                    ? null
                    : new PaymentHint(List.of(paymentId), disputed ? new Money(0, total.currency()) : total);
            return kindOf(refund, chargeOf(payment), knownAsOldest);
        } catch (PaymentReadException missing) {
            return missing.notSent().reason() == StopReason.PAYMENT_NOT_FOUND
                    ? EntryKind.REFUND
                    : EntryKind.UNDETERMINED;
        }
    }

    private EntryKind kindOf(StripeRefund refund, StripeBody charge, boolean knownAsOldest)
            throws PaymentReadException {
        if (cannotBeUncapturedRelease(refund)
                || charge.uncapturedAmount() == 0
                || refund.wireAmount() != charge.uncapturedAmount()) {
            return EntryKind.REFUND;
        }
        if (refund.wireAmount() > requireField(charge.nonNegativeNumber("amount_captured"), "amount_captured")) {
            return EntryKind.UNCAPTURED_RELEASE;
        }
        if (!knownAsOldest && !fetchIsOldestRefund(refund)) {
            return EntryKind.REFUND;
        }
        if (refund.balanceTransaction().isEmpty()) {
            return refund.mappedStatus() == ReportedRefund.Status.PENDING
                    ? EntryKind.REFUND
                    : EntryKind.PRESUMED_RELEASE;
        }
        // Unless the balance transaction shows the release of an uncaptured amount, assume a refund. A wrong guess then
        // only lowers the refundable balance, whereas overlooking a refund could pay the customer twice.
        return fetchReportingCategory(refund.balanceTransaction()).equals(UNCAPTURED_RELEASE_CATEGORY)
                ? EntryKind.UNCAPTURED_RELEASE
                : EntryKind.REFUND;
    }

    private static boolean cannotBeUncapturedRelease(StripeRefund refund) {
        return refund.providerKey() != null || hasFailed(refund);
    }

    private static boolean hasFailed(StripeRefund refund) {
        return refund.mappedStatus() == ReportedRefund.Status.FAILED;
    }

    private boolean fetchIsOldestRefund(StripeRefund refund) throws PaymentReadException {
        return fetchAndAddRefunds()
                && !listedRefunds.isEmpty()
                && listedRefunds.getLast().string("id").equals(refund.id());
    }

    /** The balance transaction's category; empty if Stripe refuses to show it, since that permission is optional. */
    private String fetchReportingCategory(String transaction) throws PaymentReadException {
        if (!StripeBody.ID_PATTERN.matcher(transaction).matches()) {
            return "";
        }
        try {
            return fetch("/v1/balance_transactions/" + transaction, "Balance").string("reporting_category");
        } catch (PaymentReadException missing) {
            if (missing.notSent().reason() == StopReason.UNREACHABLE) {
                throw missing;
            }
            return "";
        }
    }

    /**
     * Fetches the payment, but rejects a charge that belongs to a payment intent: registered under both ids, one payment would have two
     * refundable balances.
     */
    private StripeBody fetchPayment() throws PaymentReadException {
        StripeBody payment =
                fetchChargeOrIntent(StripeRequest.isChargeId(paymentId) ? "" : "?" + EXPAND + LATEST_CHARGE_FIELD);
        if (isChargeOfIntent(payment)) {
            throw new PaymentReadException(new NotSent(
                    StopReason.PAYMENT_NOT_FOUND,
                    "the charge belongs to a payment intent; register the payment with the payment intent's ID",
                    null));
        }
        return payment;
    }

    private StripeBody fetchWithRefunds() throws PaymentReadException {
        return fetchChargeOrIntent("?" + EXPAND + refundsField());
    }

    private String refundsField() {
        return StripeRequest.isChargeId(paymentId) ? "refunds" : LATEST_CHARGE_FIELD + ".refunds";
    }

    private StripeBody fetchChargeOrIntent(String query) throws PaymentReadException {
        StripeBody payment = fetchPayments("/" + paymentId + query);
        requireReadable(payment.string("id").equals(paymentId), "id");
        return payment;
    }

    /** Requests charges or payment intents, whichever {@link #paymentId} is. {@code suffix} follows the path of their list. */
    private StripeBody fetchPayments(String suffix) throws PaymentReadException {
        return StripeRequest.isChargeId(paymentId)
                ? fetch("/v1/charges" + suffix, "Charges")
                : fetch("/v1/payment_intents" + suffix, "PaymentIntents and Charges");
    }

    /** Only an explicit null in "payment_intent" proves that a charge has no intent; with the field missing, it is assumed to have one. */
    private boolean isChargeOfIntent(StripeBody payment) {
        return StripeRequest.isChargeId(paymentId) && !payment.isNull("payment_intent");
    }

    private StripeBody chargeOf(StripeBody payment) {
        return StripeRequest.isChargeId(paymentId) ? payment : payment.object(LATEST_CHARGE_FIELD);
    }

    private String refundsPagePath(Optional<String> last) {
        return listPath(StripeGateway.REFUNDS_PATH)
                + last.map(id -> "&starting_after=" + id).orElse("");
    }

    private String listPath(String path) {
        return path + "?" + StripeRequest.paymentParameterName(paymentId) + "=" + paymentId + "&limit=" + MAX_PAGE_SIZE;
    }

    /** {@code resources} names what a restricted API key must be allowed to read, for the error message. */
    private StripeBody fetch(String path, String resources) throws PaymentReadException {
        return StripeBody.parse(
                PaymentReadException.requireOkBody(get.apply(path), response -> readFailure(response, resources)));
    }

    private @Nullable NotSent readFailure(Replied response, String resources) {
        StripeBody body = StripeBody.parse(response.body());
        int status = StripeResponses.hasStripeErrorType(body) ? response.status() : 0;
        if (seller != null && StripeResponses.deniesAccessToSeller(response, body)) {
            return StripeResponses.sellerDisconnected(seller);
        }
        if (status == 401) {
            return new NotSent(StopReason.CREDENTIALS_REJECTED);
        }
        if (status == 403) {
            return new NotSent(
                    StopReason.CREDENTIALS_REJECTED,
                    "permission_missing: the API key needs read access to " + resources,
                    null);
        }
        if (status == 404 && body.string("error", "code").equals("resource_missing")) {
            return new NotSent(
                    StopReason.PAYMENT_NOT_FOUND,
                    seller == null
                            ? "Stripe cannot find the payment; the ID is wrong, the API key is for another account or mode (test"
                                    + " or live), or it is a direct charge and seller is missing"
                            : "Stripe cannot find the payment at seller " + seller
                                    + "; correct the seller or the payment ID",
                    null);
        }
        return null;
    }
}
