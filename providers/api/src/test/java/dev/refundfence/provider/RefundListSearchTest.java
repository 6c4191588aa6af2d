package dev.refundfence.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.RefundListSearch.ListedRefund;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Two refunds of the same amount are distinguished only by our key or the provider's id. */
class RefundListSearchTest {

    private static final RefundKey KEY = new RefundKey(new Caller("shop"), new OperationKey("refund-1"));
    private static final ProviderKey OURS = ProviderKey.derive(KEY, ProviderKey.MAX_LENGTH);
    private static final Instant ACCEPTED_AT = Instant.parse("2026-12-01T12:00:00Z");
    private static final Money AMOUNT = new Money(1500, "EUR");

    @Test
    void idempotency_key_identifies_our_refund_among_refunds_of_equal_amount() {
        assertThat(whole(null, named("re_9", "another's"), named("re_1", OURS.value()), nameless("re_3", 1500)))
                .isEqualTo(new Succeeded("re_1"));
    }

    @Test
    void refund_without_an_idempotency_key_is_found_by_its_id() {
        assertThat(whole("re_3", nameless("re_2", 1500), nameless("re_3", 1500)))
                .isEqualTo(new Succeeded("re_3"));
    }

    @Test
    void lookup_is_ambiguous_if_only_the_amount_matches() {
        assertThat(whole(null, nameless("re_2", 1500))).isEqualTo(new Ambiguous(List.of("re_2")));
        assertThat(whole(null, nameless("re_2", 1500), nameless("re_3", 1500)))
                .isEqualTo(new Ambiguous(List.of("re_2", "re_3")));
    }

    @Test
    void ignores_refund_with_different_idempotency_key() {
        assertThat(whole(null)).isInstanceOf(NotFound.class);
        assertThat(whole(null, named("re_9", "another's"))).isInstanceOf(NotFound.class);
        assertThat(whole(null, nameless("re_2", 1400))).isInstanceOf(NotFound.class);
    }

    @Test
    void ignores_refund_created_long_before_ours() {
        Duration apart = Duration.ofHours(1);
        ListedRefund older = madeAt(ACCEPTED_AT.minus(apart).minusNanos(1), "re_2", 1500);
        ListedRefund perhaps = madeAt(ACCEPTED_AT.minus(apart), "re_3", 1500);

        assertThat(whole(null, older)).isInstanceOf(NotFound.class);
        assertThat(whole(null, older, perhaps)).isEqualTo(new Ambiguous(List.of("re_3")));
    }

    @Test
    void ignores_failed_refund_that_has_no_idempotency_key() {
        ListedRefund failed =
                new ListedRefund("re_2", null, AMOUNT, null, new Failed("re_2", "account_closed"), null, null);
        assertThat(whole(null, failed)).isInstanceOf(NotFound.class);
    }

    @Test
    void lookup_is_ambiguous_if_two_refunds_have_our_idempotency_key() {
        assertThat(whole(null, named("re_1", OURS.value()), named("re_2", OURS.value())))
                .isEqualTo(new Ambiguous(List.of("re_1", "re_2")));
    }

    @Test
    void incomplete_list_cannot_prove_that_refund_does_not_exist() {
        assertThat(RefundListSearch.outcomeIfListed(sendRequest(null), List.of(named("re_1", OURS.value()))))
                .contains(new Succeeded("re_1"));
        assertThat(RefundListSearch.outcomeIfListed(sendRequest(null), List.of(nameless("re_2", 1500))))
                .isEmpty();
    }

    private static ProviderOutcome whole(@Nullable String idKnown, ListedRefund... refunds) {
        return RefundListSearch.outcomeOfCompleteList(sendRequest(idKnown), List.of(refunds));
    }

    private static SendRequest sendRequest(@Nullable String idKnown) {
        return new SendRequest(KEY, "bank", OURS, "pay-1", AMOUNT, idKnown, null, ACCEPTED_AT);
    }

    private static ListedRefund named(String id, String reference) {
        return new ListedRefund(id, reference, AMOUNT, null, new Succeeded(id), null, null);
    }

    private static ListedRefund madeAt(@Nullable Instant madeAt, String id, long minor) {
        return new ListedRefund(id, null, new Money(minor, "EUR"), madeAt, new Succeeded(id), null, null);
    }

    private static ListedRefund nameless(String id, long minor) {
        return madeAt(null, id, minor);
    }
}
