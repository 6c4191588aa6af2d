package dev.refundfence.engine.refund;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.schema.WordConverter;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OutcomeColumnsTest {

    static Stream<ProviderOutcome> outcomes() {
        return Stream.of(
                new Succeeded("pr-1"),
                new Pending("pr-1", "in_transit"),
                new Pending(null, "queued"),
                new Failed("pr-1", "card_gone"),
                new Declined("no_funds"),
                new NotSent("rejected"),
                new NotFound("by_key"),
                new Ambiguous(List.of()),
                new Ambiguous(List.of("pr-1", "pr-2")),
                new Mismatch("amount"),
                new Unknown("timeout"));
    }

    @ParameterizedTest
    @MethodSource("outcomes")
    void provider_outcome_is_unchanged_after_storing_and_loading(ProviderOutcome outcome) {
        assertThat(roundTrip(outcome)).isEqualTo(outcome);
        assertThat(OutcomeKind.of(outcome).word()).isEqualTo(outcome.word());
    }

    @Test
    void truncation_shortens_details_but_keeps_ids_whole() {
        assertThat(roundTrip(new Unknown("x".repeat(600)))).isEqualTo(new Unknown("x".repeat(500)));
        String id = "y".repeat(300);
        assertThat(roundTrip(new Ambiguous(List.of(id, "z".repeat(300))))).isEqualTo(new Ambiguous(List.of(id)));
    }

    @Test
    void loading_an_invalid_outcome_from_the_database_throws() {
        assertThatThrownBy(() -> new WordConverter<>(OutcomeKind.class).from("maybe"))
                .hasMessageContaining("MAYBE");
        assertThatThrownBy(() -> OutcomeColumns.toOutcome(OutcomeKind.SUCCEEDED, null, null, null, false))
                .hasMessageContaining("provider_refund_id");
    }

    private static ProviderOutcome roundTrip(ProviderOutcome outcome) {
        return OutcomeColumns.toOutcome(
                OutcomeKind.of(outcome), outcome.namedRefundId(), OutcomeColumns.detail(outcome), null, false);
    }
}
