package dev.refundfence.provider.ledger;

import static dev.refundfence.provider.ledger.LedgerSends.PROVIDER_KEY;
import static dev.refundfence.provider.ledger.LedgerSends.REQUEST;
import static dev.refundfence.provider.ledger.LedgerSends.entry;
import static dev.refundfence.provider.ledger.LedgerSends.problem;
import static dev.refundfence.provider.ledger.LedgerSends.sendRequest;
import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Lookups in a debit's list. Beyond the contract's page limit the outcome is unknown. */
@Timeout(30)
class LedgerListingTest {

    private static final int REQUESTS = 3;
    private static final String ANOTHERS = entry("OK", 1500).replace(PROVIDER_KEY.value(), "anothers");

    private record Asked(ProviderResult response, List<String> requests) {}

    @Test
    void lookup_stops_paging_once_it_finds_our_refund() throws IOException {
        Asked asked = lookUp(page("x1", ANOTHERS), page("x2", ANOTHERS, entry("OK", 1500)), page(null));

        assertThat(asked.response().outcome()).isEqualTo(new Succeeded(PROVIDER_KEY.value()));
        assertThat(asked.response().response().payload())
                .contains(PROVIDER_KEY.value())
                .doesNotContain("anothers");
        assertThat(asked.requests()).hasSize(2);
        assertThat(asked.requests().getFirst()).startsWith("GET /ledger/v1/debits/debit-1/refunds?limit=500 ");
        assertThat(asked.requests().get(1)).contains("limit=500&cursor=x1 ");
    }

    @Test
    void lookup_is_inconclusive_when_refund_list_has_too_many_pages() throws IOException {
        Asked asked = lookUp(page("x1", ANOTHERS));

        assertThat(asked.response().outcome()).isEqualTo(new Unknown("list_too_long"));
        assertThat(asked.requests()).hasSize(REQUESTS);
    }

    @Test
    void unreadable_page_makes_lookup_inconclusive() throws IOException {
        for (Reaction broken : List.of(
                answering(200, "{\"items\":[{\"op\":\"REFUND\"}]}"),
                answering(200, "{\"items\":\"none\"}"),
                answering(200, "<html>"),
                answering(200, "{\"items\":[" + ANOTHERS.replace("TWD", "no currency") + "]}"),
                answering(500, problem(500, "internal")))) {
            assertThat(lookUp(page("x1", ANOTHERS), broken).response().outcome())
                    .isInstanceOf(Unknown.class);
        }
    }

    @Test
    void pagination_cursor_is_url_encoded_in_next_request() throws IOException {
        Asked asked = lookUp(page("a b&limit=1", ANOTHERS), page(null));

        assertThat(asked.requests().get(1)).contains("limit=500&cursor=a+b%26limit%3D1 ");
    }

    private static Asked lookUp(Reaction... reactions) throws IOException {
        try (RawServer server = new RawServer(reactions)) {
            var patient = new ProviderContract.HttpLimits(Duration.ofSeconds(20), Duration.ofSeconds(20), 1);
            LookupPromise byList =
                    new LookupPromise(List.of(LookupWay.LIST_BY_PAYMENT), Duration.ZERO, 1, Duration.ZERO, REQUESTS);
            ProviderResult response = LedgerSends.gateway(
                            server.address(),
                            LedgerContract.DEFAULT.with(patient).with(byList))
                    .lookUp(sendRequest(REQUEST), LookupWay.LIST_BY_PAYMENT);
            return new Asked(response, server.requests());
        }
    }

    private static Reaction page(String next, String... entries) {
        String cursor = next == null ? "null" : "\"" + next + "\"";
        return answering(200, "{\"items\":[" + String.join(",", entries) + "],\"next_cursor\":" + cursor + "}");
    }
}
