package dev.refundfence.demo;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.refundfence.app.cli.SigningInterceptor;
import dev.refundfence.demo.ExampleFile.ShopPayment;
import dev.refundfence.signature.Signer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/** A client of the ledger, the project's reference payment provider, in which a payment is a debit from a shopper's wallet. */
final class DemoLedger implements FaultyProvider {

    private final RestClient ledger;

    DemoLedger(String baseUrl, Signer signer) {
        ledger = RestClient.builder()
                .baseUrl(baseUrl)
                .requestInterceptor(new SigningInterceptor(signer))
                .defaultHeader(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON_VALUE)
                .build();
    }

    /** Opens the shopper's wallet and debits the payment from it. */
    @Override
    public void capture(ShopPayment payment) {
        String account = payment.walletId();
        long amount = payment.capturedMinor();
        String currency = payment.currency();
        post("/ledger/v1/wallets", null, Map.of("account_id", account, "currency", currency, "balance_minor", amount));
        post(
                "/ledger/v1/debits",
                payment.idAtProvider(),
                Map.of("account_id", account, "amount_minor", amount, "currency", currency));
    }

    private void post(String path, @Nullable String key, Map<String, Object> body) {
        RestClient.RequestBodySpec request = ledger.post().uri(path);
        if (key != null) {
            request.header("Idempotency-Key", key);
        }
        request.body(body).retrieve().toBodilessEntity();
    }

    @Override
    public void setFaultScenarios(List<FaultScenario> scenarios) {
        replaceFaults(scenarios.stream()
                .flatMap(scenario -> scenario.faults().stream())
                .toList());
    }

    /** Replaces the faults that the ledger injects into this debit's refunds, and keeps those for other debits. */
    void setFaults(String debit, List<Map<String, Object>> faults) {
        List<Map<String, Object>> all = new ArrayList<>(activeFaults());
        all.removeIf(fault -> debit.equals(fault.get("for_ref_tx")));
        all.forEach(fault -> fault.remove("injected"));
        for (Map<String, Object> fault : faults) {
            all.add(new HashMap<>(fault));
            all.getLast().put("for_ref_tx", debit);
        }
        replaceFaults(all);
    }

    private void replaceFaults(List<Map<String, Object>> faults) {
        ledger.put()
                .uri("/ledger/_faults")
                .body(new FaultPlan(faults))
                .retrieve()
                .toBodilessEntity();
    }

    private List<Map<String, Object>> activeFaults() {
        return get(FaultPlan.class, "/ledger/_faults").faults();
    }

    private record FaultPlan(List<Map<String, Object>> faults) {}

    /** Makes the debit final, so that the ledger declines its refunds from now on. */
    void makeDebitUnrefundable(String debit) {
        post("/ledger/v1/settlements", "settles-" + debit, Map.of("ref_tx", debit));
    }

    @Override
    public List<Long> injectionCounts() {
        return activeFaults().stream()
                .map(fault -> ((Number) fault.getOrDefault("injected", 0)).longValue())
                .toList();
    }

    @Override
    public Map<String, RefundTotal> paidByPayment(List<ShopPayment> payments) {
        // The ledger also lists rejected and returned refunds. Their refunded amount is 0.
        return refundsByPayment(payments, entry -> entry.refundedMinor() > 0);
    }

    @Override
    public Map<String, RefundTotal> returnedByPayment(List<ShopPayment> payments) {
        return refundsByPayment(payments, entry -> entry.status().equals("RETURNED"));
    }

    private Map<String, RefundTotal> refundsByPayment(List<ShopPayment> payments, Predicate<LedgerRefund> wanted) {
        Map<String, RefundTotal> sums = new HashMap<>();
        for (ShopPayment payment : payments) {
            // The first page is enough: it holds 100 refunds, and the demo makes at most three for a payment.
            RefundTotal sum =
                    get(RefundPage.class, "/ledger/v1/debits/{debit}/refunds", payment.idAtProvider()).items().stream()
                            .filter(wanted)
                            .map(LedgerRefund::amountMinor)
                            .reduce(RefundTotal.ZERO, RefundTotal::plusRefund, RefundTotal::plus);
            sums.put(payment.paymentId(), sum);
        }
        return sums;
    }

    private <T> T get(Class<T> type, String path, Object... pathVariables) {
        return Objects.requireNonNull(
                ledger.get().uri(path, pathVariables).retrieve().body(type));
    }

    private record RefundPage(List<LedgerRefund> items) {}

    private record LedgerRefund(
            String status,
            @JsonProperty("amount_minor") long amountMinor,
            @JsonProperty("refunded_minor") long refundedMinor) {}
}
