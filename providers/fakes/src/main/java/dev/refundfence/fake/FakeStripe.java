package dev.refundfence.fake;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A fake of Stripe. It stores every response under its idempotency key for a day, errors included. A payment {@code pi_7}
 * has the charge {@code ch_7}. A payment that is added as {@code ch_…} or {@code py_…} is a charge without a payment
 * intent.
 *
 * <p>With Connect, each seller has an account of its own, which the header {@code Stripe-Account} selects. A direct charge, its refunds and
 * their idempotency keys exist only there. Its events name the account, and are signed with the Connect endpoint's secret.
 */
public final class FakeStripe extends FakeProvider {

    /** The seller to which every destination charge is transferred. */
    public static final String DESTINATION = "acct_seller";

    private static final String APPROVAL_REQUIRED = "\"code\":\"approval_required\"";

    private static final String API_KEY = "sk_test_fake";
    private static final String WEBHOOK_SECRET = "whsec_" + "s".repeat(32);
    private static final String CONNECT_WEBHOOK_SECRET = "whsec_" + "c".repeat(32);
    private static final String ACCOUNT_FIELD = "\"account\":";
    private static final String FAILED_CHARGE_SUFFIX = "_failed";
    private static final String BANK_DETAILS_NEXT_ACTION =
            "\"next_action\":{\"type\":\"display_details\",\"display_details\":{\"expires_at\":1800000000}},";

    private final Map<String, Long> applicationFees = new HashMap<>();
    private final Map<String, Long> amountsLeftOutOfTotal = new HashMap<>();
    private final Map<String, RefundRequest> heldRequestByPayment = new HashMap<>();
    private final Map<String, String> nextRejectionByPayment = new HashMap<>();
    private final Map<String, String> refundReasonByPayment = new HashMap<>();
    private final Map<String, String> refundCurrencies = new HashMap<>();
    private final Map<String, Long> uncapturedAmounts = new HashMap<>();
    private final Map<String, Long> overstatementByPayment = new HashMap<>();
    private final Set<String> paymentsWithReversedTransfer = new HashSet<>();
    private final Set<String> failedChargeIds = new HashSet<>();
    private final Map<String, String> sellerByPayment = new HashMap<>();
    private final Map<String, Long> directChargeFees = new HashMap<>();
    private final Set<String> connectedSellers = new HashSet<>();
    private final Set<String> sellersWithoutFunds = new HashSet<>();
    private @Nullable String balanceJson;

    public FakeStripe() throws IOException {
        super(new StatusNames("succeeded", List.of("failed", "canceled")), Duration.ofDays(1));
        startServer();
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("account", "acct_1/test", "api-key", API_KEY, "webhook-secrets", WEBHOOK_SECRET);
    }

    @Override
    public Map<String, String> environment(String name) {
        Map<String, String> variables = new HashMap<>(super.environment(name));
        variables.replaceAll(
                (variable, value) -> value.equals(WEBHOOK_SECRET) ? value + "," + CONNECT_WEBHOOK_SECRET : value);
        return variables;
    }

    @Override
    public String paymentId(long number) {
        return "pi_" + number;
    }

    @Override
    public Webhook signedWebhook(String event) {
        long now = Instant.now().getEpochSecond();
        String secret = event.startsWith("{" + ACCOUNT_FIELD) ? CONNECT_WEBHOOK_SECRET : WEBHOOK_SECRET;
        String signature =
                Webhook.hexHmac(violates(ContractViolation.SIGNS_WRONGLY) ? "another" : secret, now + "." + event);
        return new Webhook(Map.of("stripe-signature", "t=" + now + ",v1=" + signature), event);
    }

    /**
     * Adds a partly captured payment as Stripe showed it before API version 2025-03-31: the uncaptured {@code rest}
     * appears as its first refund. Example: with 100.00 authorised and 60.00 captured, it shows a refund of 40.00.
     */
    public synchronized void capturePartWithRestAsRefund(String payment, long captured, long rest, String currency) {
        capture(payment, captured, currency);
        uncapturedAmounts.put(payment, rest);
        refundInDashboard(payment, rest);
    }

    /** Adds a refund that another system made {@code ago} before now, and sends its event. */
    public void refundByOtherSystemAgo(String payment, long amount, Duration ago) {
        refundByOtherSystem(payment, amount, now().minus(ago), true);
    }

    /**
     * From now on the API key may read the balance, which shows this many minor units as available. Refunds do not
     * change it.
     */
    public synchronized void showBalance(long available, String currency) {
        balanceJson = "{\"object\":\"balance\",\"available\":[{\"amount\":%s,\"currency\":\"%s\"}],\"pending\":[]}"
                .formatted(available, currency.toLowerCase(Locale.ROOT));
    }

    public static String chargeOf(String payment) {
        return payment.replaceFirst("^pi_", "ch_");
    }

    /** Gives the payment intent an earlier charge that was declined, and returns that charge's id. */
    public synchronized String addFailedCharge(String payment) {
        failedChargeIds.add(chargeOf(payment) + FAILED_CHARGE_SUFFIX);
        return chargeOf(payment) + FAILED_CHARGE_SUFFIX;
    }

    /** Adds a Connect destination charge, whose money went to a seller. {@code applicationFee} is the platform's share, or zero. */
    public synchronized void captureDestinationCharge(
            String payment, long captured, String currency, long applicationFee) {
        capture(payment, captured, currency);
        applicationFees.put(payment, applicationFee);
    }

    /** The platform takes the whole transfer of this destination charge back from the seller, without a refund. */
    public synchronized void reverseTransfer(String payment) {
        paymentsWithReversedTransfer.add(payment);
    }

    /** Adds a Connect direct charge on the seller's account, and connects that seller. {@code applicationFee} may be zero. */
    public synchronized void captureDirectCharge(
            String seller, String payment, long captured, String currency, long applicationFee) {
        capture(payment, captured, currency);
        sellerByPayment.put(payment, seller);
        connectedSellers.add(seller);
        if (applicationFee > 0) {
            directChargeFees.put(payment, applicationFee);
        }
    }

    /** The seller revokes the platform's access. Every request for its account gets a 403, and it sends no events. */
    public synchronized void disconnect(String seller) {
        connectedSellers.remove(seller);
    }

    public synchronized void reconnect(String seller) {
        connectedSellers.add(seller);
    }

    /** Until {@link #topUpSeller}, a refund of the seller's direct charge stays pending, and the reversal of a transfer is rejected. */
    public synchronized void emptySellerBalance(String seller) {
        sellersWithoutFunds.add(seller);
    }

    /** The seller has money again, and Stripe pays the pending refunds of its direct charges. */
    public synchronized void topUpSeller(String seller) {
        sellersWithoutFunds.remove(seller);
        sellerByPayment.keySet().stream()
                .filter(payment -> isInAccount(payment, seller))
                .forEach(this::topUp);
    }

    @Override
    boolean isQueuedForLackOfFunds(Refund refund) {
        return sellerByPayment.containsKey(refund.payment())
                && refund.status().equals("pending")
                && "insufficient_funds".equals(refundReasonByPayment.get(refund.payment()));
    }

    @Override
    synchronized @Nullable Response responseIfForbidden(Request request) {
        String seller = accountOf(request);
        return seller.isEmpty() || connectedSellers.contains(seller)
                ? null
                : error(
                        403,
                        "invalid_request_error",
                        "\"code\":\"account_invalid\",\"message\":\"The provided key 'sk_test_***fake' does not have access to account '"
                                + seller + "'\"");
    }

    /** Empty for the platform's own account. */
    private static String accountOf(Request request) {
        return request.header("stripe-account");
    }

    private synchronized boolean isInAccount(String payment, String account) {
        return sellerByPayment.getOrDefault(payment, "").equals(account);
    }

    private void publishAbout(String payment, String type, String object) {
        String seller = sellerByPayment.get(payment);
        if (seller == null) {
            publishEvent(number -> eventJson("evt_" + number, type, object));
        } else if (connectedSellers.contains(seller)) {
            publishEvent(number -> "{" + ACCOUNT_FIELD + "\"" + seller + "\","
                    + eventJson("evt_" + number, type, object).substring(1));
        }
    }

    /** This payment's refunds are shown in another currency than the payment. */
    public synchronized void showRefundsInCurrency(String payment, String currency) {
        refundCurrencies.put(payment, currency);
    }

    /** Every response and event shows this payment's refunds with this many minor units more than was refunded. */
    public synchronized void overstateRefunds(String payment, long more) {
        overstatementByPayment.put(payment, more);
    }

    /** From now on the payment's charge shows an {@code amount_refunded} of 0, whatever was refunded. */
    public synchronized void hideAmountRefunded(String payment) {
        leaveOutOfAmountRefunded(payment, Long.MAX_VALUE);
    }

    /** From now on {@code amount_refunded} is lower by this many minor units, as after a return that the list does not show yet. */
    public synchronized void leaveOutOfAmountRefunded(String payment, long amount) {
        amountsLeftOutOfTotal.put(payment, amount);
    }

    /** Runs the action once, during the next GET of this payment intent: after its response is built and before that is sent. */
    public void duringNextPaymentRead(String payment, Runnable action) {
        onceBeforeNextResponse("/v1/payment_intents/" + payment, action);
    }

    /** The next refund request for this payment, replays aside, gets a 400 whose {@code error} object has these JSON fields. */
    public synchronized void rejectNext(String payment, String errorFields) {
        nextRejectionByPayment.put(payment, errorFields);
    }

    /** An approval rule holds the next refund request for this payment, until {@link #approveHeldRequest}. */
    public synchronized void holdNextForApproval(String payment) {
        rejectNext(payment, APPROVAL_REQUIRED);
    }

    /** A reviewer approves the request, and Stripe makes the refund without another one. */
    public synchronized void approveHeldRequest(String payment) {
        refundOrReject(Objects.requireNonNull(heldRequestByPayment.remove(payment)));
    }

    /** This payment's pending, cancelled or failed refunds show {@code reason} as their {@code pending_reason} or {@code failure_reason}. */
    public synchronized void setRefundReason(String payment, String reason) {
        refundReasonByPayment.put(payment, reason);
    }

    /** Builds the JSON of a Stripe event about the payment's newest refund, without sending it. {@code id} is the event's id. */
    public synchronized String latestRefundEventJson(String id, String type, String payment) {
        return eventJson(id, type, refundJson(refundsOf(payment).getLast()));
    }

    /** Builds the JSON of the event {@code charge.refunded}, with the payment's refunded total, without sending it. */
    public synchronized String chargeRefundedEventJson(String id, String payment) {
        return eventJson(id, "charge.refunded", chargeJson(payment(payment), false));
    }

    @Override
    public synchronized List<Long> paidOrPendingAmounts(String payment) {
        return super.paidOrPendingAmounts(payment).stream()
                .skip(uncapturedAmounts.containsKey(payment) ? 1 : 0)
                .toList();
    }

    @Override
    String refundId(int number) {
        return "re_" + number;
    }

    @Override
    void onRefundChanged(Refund refund) {
        publishAbout(refund.payment(), "refund.updated", refundJson(refund));
    }

    @Override
    void onDisputeChanged(Payment payment, String status) {
        publishAbout(payment.id(), "charge.dispute.updated", disputeJson(payment));
    }

    @Override
    boolean isAuthenticated(Request request) {
        return request.header("authorization").startsWith("Bearer sk_test_")
                && !violates(ContractViolation.REJECTS_CREDENTIALS);
    }

    @Override
    @Nullable
    RefundRequest parseRefundRequest(Request request) {
        if (!request.isPost()) {
            return null;
        }
        Map<String, String> fields = Request.parseForm(request.body());
        String key = request.header("idempotency-key");
        return new RefundRequest(
                isInAccount(namedPayment(fields), accountOf(request)) ? namedPayment(fields) : "",
                key.isEmpty() ? "" : accountOf(request) + key,
                Long.parseLong(fields.getOrDefault("amount", "0")),
                "",
                fields);
    }

    @Override
    Response refundOrReject(RefundRequest send) {
        String rejection = nextRejectionByPayment.remove(send.payment());
        if (APPROVAL_REQUIRED.equals(rejection)) {
            heldRequestByPayment.put(send.payment(), send);
        }
        if (rejection != null) {
            return error(400, "invalid_request_error", rejection);
        }
        if (!payments.containsKey(send.payment())) {
            return error(CommonError.NOT_FOUND);
        }
        String invalid = parameterError(send);
        if (invalid != null) {
            return error(400, "invalid_request_error", "\"message\":\"" + invalid + "\"");
        }
        if (lacksFunds(send)) {
            return error(400, "invalid_request_error", "\"code\":\"balance_insufficient\"");
        }
        if ("true".equals(send.references().get("reverse_transfer")) && sellersWithoutFunds.contains(DESTINATION)) {
            return error(
                    400,
                    "invalid_request_error",
                    "\"message\":\"The recipient of this transfer does not have sufficient funds in their Stripe balance to reverse this amount.\"");
        }
        long left = refundableAmount(send.payment());
        if (left == 0) {
            return error(400, "invalid_request_error", "\"code\":\"charge_already_refunded\"");
        }
        if (send.amount() > left) {
            // Stripe rejects too large an amount without an error code. Only the message shows whether an earlier
            // refund is the cause.
            String limit = paidOrPendingTotal(send.payment()) > 0 ? "unrefunded amount on charge" : "charge amount";
            return error(
                    400,
                    "invalid_request_error",
                    "\"param\":\"amount\",\"message\":\"Refund amount is greater than " + limit + "\"");
        }
        if (sellersWithoutFunds.contains(sellerByPayment.get(send.payment()))) {
            refundReasonByPayment.put(send.payment(), "insufficient_funds");
            return createRefund(send, "pending");
        }
        return createRefund(send);
    }

    private @Nullable String parameterError(RefundRequest send) {
        Map<String, String> fields = send.references();
        boolean reversesTransfer = "true".equals(fields.get("reverse_transfer"));
        if (reversesTransfer && !applicationFees.containsKey(send.payment())) {
            return "Cannot reverse transfer on charge ch_1 because it does not have an associated transfer.";
        }
        if (reversesTransfer && paymentsWithReversedTransfer.contains(send.payment())) {
            return "The transfer tr_1 is already fully reversed.";
        }
        List<String> metadata = fields.keySet().stream()
                .filter(name -> name.startsWith("metadata["))
                .toList();
        if (metadata.size() > 50 || !metadata.stream().allMatch(name -> name.matches("metadata\\[[^\\[\\]]{1,40}]"))) {
            return "Metadata can have up to 50 keys, each of up to 40 characters and without square brackets";
        }
        if ("true".equals(fields.get("refund_application_fee"))
                && !directChargeFees.containsKey(send.payment())
                && (!reversesTransfer || applicationFees.getOrDefault(send.payment(), 0L) == 0)) {
            return "Attempting to refund_application_fee on ch_1, but it has no application fee or keeps its transfer";
        }
        if (!fields.getOrDefault("reason", "duplicate").matches("duplicate|fraudulent|requested_by_customer")) {
            return "Invalid reason";
        }
        return fields.values().stream().anyMatch(value -> value.length() > 500)
                ? "Metadata values can have up to 500 characters"
                : null;
    }

    @Override
    Response successResponse(Refund refund) {
        return new Response(200, refundJson(refund));
    }

    @Override
    boolean isKeptForReplay(Response response) {
        return true;
    }

    @Override
    String keyOfActionBeforeResponse(Request read) {
        return read.path().equals("/v1/refunds") ? namedPayment(read.query()) : read.path();
    }

    @Override
    Response answerQuery(Request request) {
        String named = namedPayment(request.query());
        if (request.pathSegment(2).equals("balance")) {
            return balanceJson == null
                    ? error(
                            403,
                            "invalid_request_error",
                            "\"message\":\"The provided key lacks the permission rak_balance_read\"")
                    : new Response(200, balanceJson);
        }
        String id = request.pathSegment(3);
        String expanded = request.query().getOrDefault("expand[]", "");
        if (id.isEmpty() && request.pathSegment(2).matches("charges|payment_intents")) {
            return paymentsPage(request, expanded.startsWith("data.") ? expanded.substring("data.".length()) : "");
        }
        String queried = findRefund(id).map(Refund::payment).orElse(id.isEmpty() ? named : paymentOf(id));
        if (!isInAccount(queried, accountOf(request))) {
            return error(CommonError.NOT_FOUND);
        }
        if (request.pathSegment(2).equals("charges")) {
            return chargeById(id, expanded);
        }
        if (request.pathSegment(2).equals("refunds")) {
            return request.pathSegment(3).isEmpty()
                    ? refundsPage(named, request)
                    : findRefund(request.pathSegment(3))
                            .map(this::successResponse)
                            .orElse(error(CommonError.NOT_FOUND));
        }
        Payment payment = payments.get(named + request.pathSegment(3));
        if (payment == null || isCharge(request.pathSegment(3))) {
            return error(CommonError.NOT_FOUND);
        }
        return request.pathSegment(2).equals("disputes")
                ? listResponse(List.of(disputeJson(payment)), false)
                : new Response(200, intentJson(payment, expanded));
    }

    @Override
    Response error(CommonError rejection) {
        return switch (rejection) {
            case UNAUTHENTICATED -> error(401, "invalid_request_error", "\"message\":\"Invalid API Key provided\"");
            case RATE_LIMITED -> error(429, "invalid_request_error", "\"code\":\"rate_limit\"");
            case KEY_IN_USE -> error(409, "idempotency_error", "\"code\":\"idempotency_key_in_use\"");
            case KEY_OF_ANOTHER_REQUEST -> error(400, "idempotency_error", "\"param\":\"\"");
            case INTERNAL -> error(500, "api_error", "\"param\":\"\"");
            case NOT_FOUND -> error(404, "invalid_request_error", "\"code\":\"resource_missing\"");
        };
    }

    /** A page of the account's charges, failed ones included, or of its payment intents. The newest comes first. */
    private Response paymentsPage(Request request, String expanded) {
        boolean ofCharges = request.pathSegment(2).equals("charges");
        List<String> ids = payments.keySet().stream()
                .filter(payment -> isInAccount(payment, accountOf(request)) && (ofCharges || !isCharge(payment)))
                .flatMap(payment -> ofCharges ? chargesOf(payment) : Stream.of(payment))
                .toList()
                .reversed();
        String before = request.query().get("ending_before");
        String cursor = request.query().getOrDefault("starting_after", before);
        int at = cursor == null ? -1 : ids.indexOf(cursor);
        int limit = Integer.parseInt(request.query().getOrDefault("limit", "10"));
        if ((cursor != null && at < 0) || limit > 100) {
            return error(400, "invalid_request_error", "\"message\":\"Invalid cursor or limit\"");
        }
        int from = before == null ? at + 1 : Math.max(0, at - limit);
        int to = before == null ? Math.min(ids.size(), from + limit) : at;
        return listResponse(
                ids.subList(from, to).stream()
                        .map(id -> ofCharges ? chargeById(id, expanded).body() : intentJson(payment(id), expanded))
                        .toList(),
                before == null ? to < ids.size() : from > 0);
    }

    /** Oldest first. */
    private Stream<String> chargesOf(String payment) {
        String failed = chargeOf(payment) + FAILED_CHARGE_SUFFIX;
        return failedChargeIds.contains(failed) ? Stream.of(failed, chargeOf(payment)) : Stream.of(chargeOf(payment));
    }

    private Response refundsPage(String payment, Request request) {
        String after = request.query().get("starting_after");
        int limit = Integer.parseInt(request.query().getOrDefault("limit", "10"));
        List<Refund> rest = listNewestFirstUnlessHidden(payment).stream()
                .dropWhile(refund -> after != null && !refund.id().equals(after))
                .skip(after == null ? 0 : 1)
                .toList();
        return listResponse(rest.stream().limit(limit).map(this::refundJson).toList(), rest.size() > limit);
    }

    /** The payment that a request names by {@code payment_intent} or by {@code charge}; Stripe accepts either for the same payment. */
    private String namedPayment(Map<String, String> fields) {
        String intent = fields.getOrDefault("payment_intent", "");
        return fields.containsKey("charge") ? paymentOf(fields.get("charge")) : isCharge(intent) ? "" : intent;
    }

    private String paymentOf(String charge) {
        return payments.containsKey(charge) ? charge : charge.replaceFirst("^ch_", "pi_");
    }

    private static boolean isCharge(String id) {
        return id.startsWith("ch_") || id.startsWith("py_");
    }

    /** The id of the payment's payment intent as a JSON value; {@code null} for a charge without one. */
    private static String intentIdJson(String payment) {
        return isCharge(payment) ? "null" : "\"" + payment + "\"";
    }

    private Response chargeById(String id, String expanded) {
        if (failedChargeIds.contains(id)) {
            String payment = paymentOf(id.substring(0, id.length() - FAILED_CHARGE_SUFFIX.length()));
            return new Response(200, """
                {"id":"%s","object":"charge","status":"failed","payment_intent":%s,"currency":"%s","amount":%s,\
                "amount_captured":0,"amount_refunded":0,"disputed":false}\
                """.formatted(
                            id,
                            intentIdJson(payment),
                            lowerCaseCurrencyOf(payment),
                            payment(payment).captured()));
        }
        Payment payment = isCharge(id) ? payments.get(paymentOf(id)) : null;
        return payment == null
                ? error(CommonError.NOT_FOUND)
                : new Response(200, chargeJson(payment, expanded.equals("refunds")));
    }

    /** The field of a charge that has its ten newest refunds. */
    private String refundsFieldJson(String payment) {
        List<Refund> refunds =
                hidesNextList(payment) ? List.of() : refundsOf(payment).reversed();
        Response page =
                listResponse(refunds.stream().limit(10).map(this::refundJson).toList(), refunds.size() > 10);
        return "\"refunds\":" + page.body() + ",";
    }

    private String chargeJson(Payment payment, boolean withRefunds) {
        String id = payment.id();
        long rest = uncapturedAmounts.getOrDefault(id, 0L);
        return """
            {"id":"%s","object":"charge","status":"succeeded","payment_intent":%s,"currency":"%s","amount":%s,\
            "amount_captured":%s,"amount_refunded":%s,"disputed":%s,%s%s"application_fee_amount":%s}\
            """.formatted(
                        chargeOf(id),
                        intentIdJson(id),
                        lowerCaseCurrencyOf(id),
                        authorisedAmounts.getOrDefault(id, payment.captured() + rest),
                        payment.captured(),
                        Math.max(0, rest + paidOrPendingTotal(id) - amountsLeftOutOfTotal.getOrDefault(id, 0L)),
                        disputeStatusByPayment.containsKey(id),
                        withRefunds ? refundsFieldJson(id) : "",
                        applicationFees.containsKey(id) ? "\"transfer\":\"tr_1\"," : "",
                        directChargeFees.containsKey(id) ? directChargeFees.get(id) : applicationFees.get(id));
    }

    private String intentJson(Payment payment, String expanded) {
        String id = payment.id();
        if (uncollectedStatusByPayment.containsKey(id)) {
            return """
                {"id":"%s","object":"payment_intent","status":"%s","amount":%s,"amount_received":0,"currency":"%s"}\
                """.formatted(id, uncollectedStatusByPayment.get(id), payment.captured(), lowerCaseCurrencyOf(id));
        }
        return """
            {"id":"%s","object":"payment_intent","amount_received":%s,"currency":"%s",%s"latest_charge":%s}\
            """.formatted(
                id,
                payment.captured(),
                lowerCaseCurrencyOf(id),
                applicationFees.containsKey(id) ? "\"transfer_data\":{\"destination\":\"" + DESTINATION + "\"}," : "",
                expanded.startsWith("latest_charge")
                        ? chargeJson(payment, expanded.equals("latest_charge.refunds"))
                        : "\"" + chargeOf(id) + "\"");
    }

    private String disputeJson(Payment payment) {
        return """
            {"id":"dp_%1$s","object":"dispute","amount":%2$s,"currency":"%3$s","created":1700000000,\
            "payment_intent":%5$s,"charge":"%6$s","status":"%4$s"}\
            """.formatted(
                        payment.id(),
                        disputedAmount(payment),
                        lowerCaseCurrencyOf(payment.id()),
                        disputeStatusByPayment.get(payment.id()),
                        intentIdJson(payment.id()),
                        chargeOf(payment.id()));
    }

    private String refundJson(Refund refund) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        new TreeMap<>(refund.references()).forEach((name, value) -> {
            if (name.startsWith("metadata[")) {
                metadata.put(name.substring("metadata[".length(), name.length() - 1), value);
            }
        });
        // To keep the fake simple, only refunds added by refundByOtherSystem have "created" and "balance_transaction".
        String createdAndTransactionFields = refund.references().equals(OTHER_SYSTEM_REFERENCES)
                ? "\"created\":%s,\"balance_transaction\":\"txn_%s\","
                        .formatted(refund.createdAt().getEpochSecond(), refund.id())
                : "";
        return """
            {"id":"%s","object":"refund","amount":%s,"currency":"%s","payment_intent":%s,"charge":"%s","metadata":%s,\
            %s%s"status":"%s"}\
            """.formatted(
                        refund.id(),
                        refund.amount() + overstatementByPayment.getOrDefault(refund.payment(), 0L),
                        refundCurrencies.getOrDefault(refund.payment(), lowerCaseCurrencyOf(refund.payment())),
                        intentIdJson(refund.payment()),
                        chargeOf(refund.payment()),
                        metadata,
                        createdAndTransactionFields,
                        statusDetailsJson(refund),
                        refund.status());
    }

    private String statusDetailsJson(Refund refund) {
        String reason = refundReasonByPayment.get(refund.payment());
        return switch (refund.status()) {
            case "requires_action" -> BANK_DETAILS_NEXT_ACTION;
            case "pending", "canceled" -> reason == null ? "" : "\"pending_reason\":\"" + reason + "\",";
            case "failed" -> reason == null ? "" : "\"failure_reason\":\"" + reason + "\",";
            default -> "";
        };
    }

    private String lowerCaseCurrencyOf(String payment) {
        return payment(payment).currency().toLowerCase(Locale.ROOT);
    }

    private static String eventJson(String id, String type, String object) {
        return "{\"id\":\"" + id + "\",\"object\":\"event\",\"type\":\"" + type + "\",\"data\":{\"object\":" + object
                + "}}";
    }

    private static Response listResponse(List<String> items, boolean hasMore) {
        return new Response(
                200, "{\"object\":\"list\",\"has_more\":" + hasMore + ",\"data\":[" + String.join(",", items) + "]}");
    }

    private static Response error(int status, String type, String more) {
        return new Response(status, "{\"error\":{\"type\":\"" + type + "\"," + more + "}}");
    }
}
