package dev.refundfence.demo;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.refundfence.app.cli.SignedRequests;
import dev.refundfence.demo.ShopFiles.PaidOrder;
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

/** The ledger as the demo's provider, used over its HTTP API. */
final class LedgerShop implements FaultyProvider {

    private final RestClient ledger;

    LedgerShop(String baseUrl, Signer signer) {
        ledger = signedClient(baseUrl, signer);
    }

    /** A client that signs its requests and sends JSON. */
    static RestClient signedClient(String baseUrl, Signer signer) {
        return RestClient.builder()
                .baseUrl(baseUrl)
                .requestInterceptor(new SignedRequests(signer))
                .defaultHeader(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON_VALUE)
                .build();
    }

    /** Opens the shopper's wallet and debits the order from it. */
    @Override
    public void take(PaidOrder order) {
        post(
                "/ledger/v1/wallets",
                null,
                Map.of(
                        "account_id",
                        order.account(),
                        "currency",
                        order.currency(),
                        "balance_minor",
                        order.capturedMinor()));
        post(
                "/ledger/v1/debits",
                order.debit(),
                Map.of(
                        "account_id",
                        order.account(),
                        "amount_minor",
                        order.capturedMinor(),
                        "currency",
                        order.currency()));
    }

    private void post(String path, @Nullable String key, Map<String, Object> body) {
        RestClient.RequestBodySpec request = ledger.post().uri(path);
        if (key != null) {
            request.header("Idempotency-Key", key);
        }
        request.body(body).retrieve().toBodilessEntity();
    }

    @Override
    public void inject(List<Scenario> scenarios) {
        ledger.put()
                .uri("/ledger/_faults")
                .body(Map.of(
                        "faults",
                        scenarios.stream()
                                .flatMap(scenario -> scenario.faults().stream())
                                .toList()))
                .retrieve()
                .toBodilessEntity();
    }

    /** Replaces the faults of one debit's refunds, and keeps those of the others. */
    void setFaults(String debit, List<Map<String, Object>> faults) {
        Plan plan = Objects.requireNonNull(
                ledger.get().uri("/ledger/_faults").retrieve().body(Plan.class));
        List<Map<String, Object>> all = new ArrayList<>(plan.faults());
        all.removeIf(fault -> debit.equals(fault.get("for_ref_tx")));
        all.forEach(fault -> fault.remove("struck"));
        for (Map<String, Object> fault : faults) {
            all.add(new HashMap<>(fault));
            all.getLast().put("for_ref_tx", debit);
        }
        ledger.put().uri("/ledger/_faults").body(new Plan(all)).retrieve().toBodilessEntity();
    }

    private record Plan(List<Map<String, Object>> faults) {}

    /** After this the ledger declines the debit's refunds. */
    void settle(String debit) {
        post("/ledger/v1/settlements", "settles-" + debit, Map.of("ref_tx", debit));
    }

    @Override
    public List<Long> injectionCounts() {
        Faults faults = ledger.get().uri("/ledger/_faults").retrieve().body(Faults.class);
        return Objects.requireNonNull(faults, "the ledger answered no fault plan").faults().stream()
                .map(Fault::struck)
                .toList();
    }

    @Override
    public Map<String, Sum> movedByPayment(List<PaidOrder> orders) {
        // A refund that was refused is an entry too, and moved nothing.
        return refundsByPayment(orders, entry -> entry.refundedMinor() > 0);
    }

    @Override
    public Map<String, Sum> returnedByPayment(List<PaidOrder> orders) {
        return refundsByPayment(orders, entry -> entry.status().equals("RETURNED"));
    }

    private Map<String, Sum> refundsByPayment(List<PaidOrder> orders, Predicate<Entry> wanted) {
        Map<String, Sum> sums = new HashMap<>();
        for (PaidOrder order : orders) {
            sums.put(order.paymentId(), refundsOf(order.debit(), wanted));
        }
        return sums;
    }

    private Sum refundsOf(String debit, Predicate<Entry> wanted) {
        Sum sum = Sum.NOTHING;
        String cursor = null;
        do {
            Page page = page(debit, cursor);
            for (Entry entry : page.items()) {
                sum = wanted.test(entry) ? sum.and(entry.amountMinor()) : sum;
            }
            cursor = page.nextCursor();
        } while (cursor != null);
        return sum;
    }

    private Page page(String debit, @Nullable String cursor) {
        Page page = ledger.get()
                .uri(uri -> {
                    uri.path("/ledger/v1/debits/{debit}/refunds");
                    if (cursor != null) {
                        uri.queryParam("cursor", cursor);
                    }
                    return uri.build(debit);
                })
                .retrieve()
                .body(Page.class);
        return Objects.requireNonNull(page, "the ledger answered no page");
    }

    private record Page(
            List<Entry> items,
            @JsonProperty("next_cursor") @Nullable String nextCursor) {}

    private record Entry(
            String status,
            @JsonProperty("amount_minor") long amountMinor,
            @JsonProperty("refunded_minor") long refundedMinor) {}

    private record Faults(List<Fault> faults) {}

    private record Fault(long struck) {}
}
