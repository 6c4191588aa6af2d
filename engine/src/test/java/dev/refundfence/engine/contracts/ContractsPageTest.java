package dev.refundfence.engine.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.Stripe;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.RefundFields;
import dev.refundfence.services.Folders;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ContractsPageTest {

    private static final Path DOCS = Folders.home().resolve("docs");
    private static final Path PAGE = DOCS.resolve("reference/provider-contracts.md");

    @Test
    void the_checked_in_page_is_what_the_contracts_say() throws IOException {
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            Files.writeString(PAGE, ContractsPage.text());
        }

        assertThat(Files.readString(PAGE))
                .as(
                        "docs/reference/provider-contracts.md is not what the contracts say; write it anew: %s",
                        ContractsPage.REWRITE)
                .isEqualTo(ContractsPage.text());
    }

    static Set<String> shipped() {
        return ContractsPage.SHIPPED.keySet();
    }

    @ParameterizedTest
    @MethodSource("shipped")
    void the_providers_own_page_has_the_contracts_values_and_a_source_for_each(String type) throws IOException {
        Path own = DOCS.resolve("providers/" + type + ".md");
        String renewed = ContractsPage.withValues(Files.readString(own), ContractsPage.SHIPPED.get(type));
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            Files.writeString(own, renewed);
        }

        assertThat(Files.readString(own)).isEqualTo(renewed);
    }

    @Test
    void the_page_of_stripe_names_the_version_that_is_asked_for() throws IOException {
        assertThat(Files.readString(DOCS.resolve("providers/stripe.md"))).contains("`" + Stripe.API_VERSION + "`");
    }

    @Test
    void the_page_leaves_no_promise_out() {
        // The fields of a refund are on the pages of the providers that have any.
        assertThat(ContractsPage.promises(ProviderContract.NO_GUARANTEES))
                .hasSize(leaves(ProviderContract.class) - leaves(RefundFields.class));
    }

    @Test
    void nothing_that_is_not_promised_is_sent_again_after_a_lost_response() {
        assertThat(Stream.of(Archetype.values())
                        .filter(kind -> LostResponse.line(kind.contract()).contains("never sent again")))
                .containsExactly(Archetype.LISTS_ONLY_AND_LATE, Archetype.NEITHER_KEY_NOR_LOOKUP);
    }

    private static int leaves(Class<?> type) {
        return Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .mapToInt(part -> part.isRecord() ? leaves(part) : 1)
                .sum();
    }
}
