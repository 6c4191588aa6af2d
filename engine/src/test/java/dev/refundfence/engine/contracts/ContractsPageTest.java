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
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ContractsPageTest {

    private static final Path DOCS = Folders.home().resolve("docs");
    private static final Path PAGE = DOCS.resolve("reference/provider-contracts.md");

    @Test
    void generated_documentation_matches_provider_contracts() throws IOException {
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            Files.writeString(PAGE, ContractsPage.text());
        }

        assertThat(Files.readString(PAGE))
                .as("docs/reference/provider-contracts.md is out of date; regenerate it: %s", ContractsPage.REWRITE)
                .isEqualTo(ContractsPage.text());
    }

    static List<String> externalProviders() {
        return ContractsPage.externalProviders();
    }

    @ParameterizedTest
    @MethodSource("externalProviders")
    void provider_page_lists_contract_values_with_sources(String type) throws IOException {
        Path own = DOCS.resolve("providers/" + type + ".md");
        String renewed = ContractsPage.withValues(Files.readString(own), ContractsPage.SHIPPED.get(type));
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            Files.writeString(own, renewed);
        }

        assertThat(Files.readString(own)).isEqualTo(renewed);
    }

    @Test
    void stripe_page_states_api_version_in_use() throws IOException {
        assertThat(Files.readString(DOCS.resolve("providers/stripe.md"))).contains("`" + Stripe.API_VERSION + "`");
    }

    @Test
    void documentation_lists_every_field_of_provider_contract() {
        // The fields of a refund are on the pages of the providers that have any.
        assertThat(ContractsPage.promises(ProviderContract.NO_GUARANTEES))
                .hasSize(leaves(ProviderContract.class) - leaves(RefundFields.class));
    }

    private static int leaves(Class<?> type) {
        return Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .mapToInt(part -> part.isRecord() ? leaves(part) : 1)
                .sum();
    }
}
