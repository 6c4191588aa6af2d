package dev.refundfence.provider.ledger;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.common.HttpGateway;
import dev.refundfence.provider.ledger.LedgerBody.LedgerEntry;
import dev.refundfence.signature.Signable;
import dev.refundfence.signature.Signer;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The adapter for our own wallet ledger, where a payment is a debit of a wallet, and each debit or refund is an entry. It sends refunds,
 * and looks them up by our idempotency key or in the list of the debit's refunds. Thread-safe.
 */
public final class LedgerGateway extends HttpGateway {

    // An entry's id becomes a path segment, so "." and ".." are excluded.
    private static final Pattern TX_ID = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._:@-]{1,128}");

    private static final byte[] NO_BODY = {};
    private static final int MAX_PAGE_SIZE = 500;

    /** Far larger than a page of 500 refunds with the longest ids. */
    private static final int MAX_BODY_BYTES = 1024 * 1024;

    private final Signer signer;

    LedgerGateway(ProviderSettings settings, Signer signer) {
        super(settings, MAX_BODY_BYTES);
        this.signer = signer;
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        // When the ledger gets a refund for an unknown debit, it stores a cancelled entry under that debit's ID. Debits
        // and refunds share one ID space, so a debit ID that looks like one of our idempotency keys could block the
        // refund with that key.
        if (LedgerPayment.of(providerPaymentId).debitId().matches("[a-z2-7]{" + ProviderKey.MAX_LENGTH + "}")) {
            throw new IllegalArgumentException(
                    "provider_payment_id must identify a debit, but this value looks like a refund's idempotency key");
        }
    }

    /** Throws {@link IllegalArgumentException} for a malformed payment id; see {@link LedgerPayment}. */
    @Override
    public String render(SendRequest send) {
        LedgerPayment payment = LedgerPayment.of(send.providerPaymentId());
        // Fields keep their insertion order, so the same refund gives the same bytes.
        return Json.EMPTY
                .with("ref_tx", payment.debitId())
                .with("account_id", payment.accountId())
                .with("amount_minor", send.amount().minor())
                .with("currency", send.amount().currency())
                .toJson();
    }

    @Override
    public ProviderResult send(SendRequest send) {
        byte[] body = storedRequest(send).getBytes(StandardCharsets.UTF_8);
        URI refunds = url("refunds");
        String key = send.providerKey().value();
        HttpRequest.Builder refund = signedRequest(refunds, Signable.of("POST", refunds, body, key))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", key);
        return LedgerResponses.sendResult(send, http.exchange(refund, "POST", body));
    }

    @Override
    public ProviderResult lookUp(SendRequest send, LookupWay way) {
        return switch (way) {
            // The ledger uses our idempotency key as the refund's id, so both ways are the same request.
            case PROVIDER_ID, MERCHANT_REFERENCE ->
                LedgerResponses.lookupResult(
                        send, get(url("transactions/" + send.providerKey().value())));
            case LIST_BY_PAYMENT -> {
                String debit = LedgerPayment.of(send.providerPaymentId()).debitId();
                String list = "debits/" + debit + "/refunds?limit=" + MAX_PAGE_SIZE;
                yield LedgerResponses.lookUpInList(
                        send,
                        contract().lookup().maxRequests(),
                        cursor -> get(url(list
                                + cursor.map(after -> "&cursor=" + URLEncoder.encode(after, StandardCharsets.UTF_8))
                                        .orElse(""))));
            }
        };
    }

    @Override
    public ProviderResult find(String providerRefundId) {
        return isTxId(providerRefundId)
                ? LedgerResponses.findByIdResult(providerRefundId, get(url("transactions/" + providerRefundId)))
                : new ProviderResult(new ProviderOutcome.NotFound("not a valid ledger ID"), null);
    }

    /** Fetches the debit and lists its refunds. For a debit that is missing, rejected or of another wallet, the captured amount is zero. */
    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        LedgerPayment payment = LedgerPayment.of(query.providerPaymentId());
        Replied response = get(url("transactions/" + payment.debitId())) instanceof Replied any ? any : null;
        LedgerBody body = LedgerBody.parse(response == null ? "" : response.body());
        LedgerEntry debit = response != null && response.status() == 200 ? body.entry() : null;
        if (debit == null
                ? response == null
                        || response.status() != 404
                        || !body.errorCode().equals("not_found")
                : !Money.isCurrency(debit.currency())) {
            return new PaymentResult(new PaymentRead.NoResponse(LedgerResponses.debitReadFailure(response, body)));
        }
        if (debit == null
                || !debit.op().equals("DEBIT")
                || !debit.status().equals("OK")
                || !debit.accountId().equals(payment.accountId())) {
            return new PaymentResult(new PaymentRead.Described(
                    new Money(0, query.amount().currency()), null, false, RefundCoverage.EXPLAINED));
        }
        PaymentResult listed = super.readPayment(query);
        if (!(listed.read() instanceof PaymentRead.Described list)) {
            return listed;
        }
        long shown = listed.refunds().stream()
                .flatMap(event -> Stream.ofNullable(event.refund()))
                .filter(refund -> refund.status() == ReportedRefund.Status.SUCCEEDED)
                .flatMap(refund -> Stream.ofNullable(refund.amount()))
                .mapToLong(Money::minor)
                .sum();
        RefundCoverage refunds = shown < debit.refundedMinor() ? RefundCoverage.UNEXPLAINED : list.coverage();
        return new PaymentResult(
                new PaymentRead.Described(debit.amount(), null, false, refunds), listed.refunds(), List.of());
    }

    static boolean isTxId(String text) {
        return TX_ID.matcher(text).matches();
    }

    private URI url(String path) {
        return URI.create(settings.baseUrl() + "/ledger/v1/" + path);
    }

    private HttpResult get(URI what) {
        return http.exchange(signedRequest(what, Signable.of("GET", what, NO_BODY, null)), "GET", NO_BODY);
    }

    // A resend has the same body but a new signature, because the ledger rejects a replayed signature.
    private HttpRequest.Builder signedRequest(URI address, Signable signable) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(address).header("Accept", "application/json, application/problem+json");
        signer.sign(signable).forEach(request::header);
        return request;
    }

    /** A debit of the wallet {@code accountId}. Its {@code provider_payment_id} is {@code <accountId>/<debitId>}; neither has a slash. */
    public record LedgerPayment(String accountId, String debitId) {

        private static final Pattern PAYMENT_ID_FORMAT = Pattern.compile("([A-Za-z0-9._:@-]{1,128})/(" + TX_ID + ")");

        /** Parses a {@code provider_payment_id}. Throws {@link IllegalArgumentException} for another format. */
        public static LedgerPayment of(String text) {
            Matcher matcher = PAYMENT_ID_FORMAT.matcher(text);
            if (!matcher.matches()) {
                throw new IllegalArgumentException(
                        "provider_payment_id of a ledger payment must be <account_id>/<tx_id of the debit>, not "
                                + text);
            }
            return new LedgerPayment(matcher.group(1), matcher.group(2));
        }

        @Override
        public String toString() {
            return accountId + "/" + debitId;
        }
    }
}
