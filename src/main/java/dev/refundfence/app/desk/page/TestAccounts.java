package dev.refundfence.app.desk.page;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.settings.RefundsProperties;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Knows which providers are set up with an account that moves no real money. Templates call it as {@code @testAccounts}. Immutable. */
@Component("testAccounts")
public final class TestAccounts {

    private final List<String> providers;

    TestAccounts(RefundsProperties properties) {
        providers = properties.enabledProviders().entrySet().stream()
                .filter(provider -> provider.getValue()
                        .installedType()
                        .isTest(provider.getValue().settings()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Such as {@code Test account: Stripe}, in the current language; empty if no provider has one. */
    public String label() {
        return providers.isEmpty() ? "" : message("layout.test_account", Labels.providers(providers));
    }
}
