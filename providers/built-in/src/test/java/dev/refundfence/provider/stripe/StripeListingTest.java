package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.stripe.StripeSends.PROVIDER_KEY;
import static dev.refundfence.provider.stripe.StripeSends.page;
import static dev.refundfence.provider.stripe.StripeSends.refund;
import static dev.refundfence.provider.stripe.StripeSends.sendRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only our key in its metadata makes a refund ours. */
class StripeListingTest {

    private static final String OURS = refund("succeeded");
    private static final String ANOTHERS =
            OURS.replace(PROVIDER_KEY.value(), "anothers").replace("re_1", "re_2");
    private static final String BY_HAND =
            OURS.replaceFirst("\"metadata\":\\{[^}]*}", "\"metadata\":{}").replace("re_1", "re_3");

    private static ProviderResult read(String... pages) {
        Deque<String> left = new ArrayDeque<>(List.of(pages));
        return StripeResponses.searchRefundList(
                sendRequest(null), pages.length, last -> new Replied(200, Map.of(), left.remove()));
    }

    @Test
    void lookup_picks_our_refund_out_of_a_list_of_refunds() {
        ProviderResult found = read(page(true, ANOTHERS), page(false, BY_HAND, OURS));

        assertThat(found.outcome()).isEqualTo(new Succeeded("re_1"));
        assertThat(found.response().payload()).contains("re_1").doesNotContain("re_3");
    }

    @Test
    void lookup_is_inconclusive_if_dashboard_refund_has_same_amount() {
        assertThat(read(page(false, ANOTHERS, BY_HAND)).outcome()).isEqualTo(new Ambiguous(List.of("re_3")));
        assertThat(read(page(false, BY_HAND.replace("1500", "1400"))).outcome()).isInstanceOf(NotFound.class);
    }

    @Test
    void dashboard_refund_made_before_our_request_is_not_mistaken_for_our_refund() {
        assertThat(read(page(false, BY_HAND.replace("1700000000", "1699990000")))
                        .outcome())
                .isInstanceOf(NotFound.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"1699990000\"", "-1", "1e300", "99999999999999999999", "253402300800", "null"})
    void lookup_is_inconclusive_if_a_dashboard_refund_has_an_invalid_timestamp(String created) {
        assertThat(read(page(false, BY_HAND.replace("1700000000", created))).outcome())
                .isEqualTo(new Ambiguous(List.of("re_3")));
    }

    @Test
    void lookup_reports_not_found_if_no_page_contains_our_refund() {
        assertThat(read(page(false)).outcome()).isInstanceOf(NotFound.class);
        assertThat(read(page(true, ANOTHERS), page(false, ANOTHERS)).outcome()).isInstanceOf(NotFound.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"object\":\"list\"}",
                "{\"object\":\"list\",\"data\":[{}],\"has_more\":false}",
                "{\"object\":\"list\",\"data\":[],\"has_more\":true}",
                "{\"data\":[],\"has_more\":false}"
            })
    void lookup_is_inconclusive_if_refund_list_is_malformed(String broken) {
        assertThat(read(broken).outcome())
                .extracting(ProviderOutcome::text)
                .asString()
                .matches("unknown: unreadable_response: [a-z_ ]+");
    }

    @Test
    void refund_list_counts_as_incomplete_unless_stripe_says_there_are_no_more_pages() {
        assertThat(read("{\"object\":\"list\",\"data\":[" + ANOTHERS + "]}").outcome())
                .isEqualTo(new Unknown("list_too_long"));
    }
}
