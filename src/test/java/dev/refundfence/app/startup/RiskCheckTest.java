package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.settings.StartupException;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.provider.ProviderOutcome;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** The fixture's payments belong to the caller {@code shop} and the provider {@code ledger}. Its server does not flush commits. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class RiskCheckTest {

    private static final String SHOP = "callers.shop.secrets=s ";
    private static final String LEDGER = "providers.ledger.secret=s ";
    private static final String USUAL = SHOP + LEDGER;
    private static final String STRIPE =
            USUAL + "providers.stripe.account=acct_1/test providers.stripe.api-key=sk_test_1 ";
    private static final String ADYEN = SHOP + "providers.ledger.type=adyen providers.ledger.base-url=https://";

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @ParameterizedTest
    @CsvSource({
        LEDGER + "callers.store.secrets=s, retired-caller:shop",
        SHOP + "providers.wallets.type=ledger, retired-provider:ledger",
        USUAL + "providers.ledger.enabled=false providers.wallets.type=ledger, retired-provider:ledger",
        USUAL + "providers.ledger.account=new providers.wallets.type=ledger, retired-provider:ledger",
        USUAL + "providers.wallets.type=ledger, shared-account:ledger:wallets",
        STRIPE + "providers.uk.type=stripe providers.uk.account=acct_1/test, shared-account:stripe:uk",
        STRIPE
                + "providers.uk.type=stripe providers.uk.account=uk/test providers.uk.api-key=sk_test_1, shared-account:stripe:uk",
        USUAL + "providers.stripe.account=acct_1/live test-accounts-only=true, live-account:stripe"
    })
    void mistake_is_rejected_until_its_code_is_accepted(String settings, String code) {
        store.payment();

        assertThat(problems(settings, "lost-commits"))
                .contains("add " + code + " to refunds.accepted-risks")
                .doesNotContain("sk_test_1");
        assertThat(problems(settings, "lost-commits," + code)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        USUAL + "callers.store.secrets=s",
        LEDGER,
        USUAL + "providers.wallets.type=ledger providers.wallets.base-url=http://wallets:8090",
        STRIPE + "providers.uk.type=stripe providers.uk.account=acct_2/test providers.uk.api-key=sk_test_2",
        USUAL + "providers.wallets.type=ledger providers.wallets.caller=other",
        SHOP + "providers.mollie.api-key=k",
        STRIPE + "providers.mollie.account=acct_1/test test-accounts-only=true",
        USUAL + "providers.stripe.account=acct_1/live",
        USUAL
                + "providers.adyen.account=EU/test providers.adyen.api-key=k providers.us.type=adyen providers.us.account=US/test providers.us.api-key=k"
    })
    void ordinary_change_needs_no_code(String settings) {
        store.payment();

        assertThat(problems(settings, "lost-commits")).isEmpty();
    }

    @Test
    void database_that_loses_commits_is_rejected() {
        assertThat(problems(USUAL, "")).contains("Set innodb_flush_log_at_trx_commit=1", "add lost-commits");
    }

    @Test
    void host_can_change_only_on_purpose_and_while_no_sent_refund_is_open() {
        assertThat(problems(ADYEN + "typo.example", "lost-commits")).isEmpty();
        assertThat(problems(ADYEN + "eu.example", "lost-commits")).isEmpty();
        store.payment();

        assertThat(problems(ADYEN + "us.example", "lost-commits"))
                .contains("from eu.example to us.example", "add new-host:us.example");
        assertThat(problems(ADYEN + "us.example", "lost-commits,new-host:us.example"))
                .isEmpty();
        assertThat(problems(ADYEN + "us.example", "lost-commits")).isEmpty();

        store.rejected();
        store.storeResultWithoutResponse(store.newStartedSend(), new ProviderOutcome.NotSent("unknown host"));
        store.newStartedSend();
        assertThat(problems(ADYEN + "us.example:8443", "lost-commits,new-host:us.example:8443"))
                .contains("finish the refunds that were sent (1 now)");
    }

    @Test
    void ledger_can_move_but_not_change_its_caller() {
        assertThat(problems(USUAL, "lost-commits")).isEmpty();
        store.payment();

        assertThat(problems(USUAL + "providers.ledger.base-url=http://moved", "lost-commits"))
                .isEmpty();
        assertThat(problems(USUAL + "providers.ledger.caller=other", "lost-commits"))
                .contains("caller has changed from refunds to other", "add new-ledger-caller:other");
    }

    private String problems(String settings, String acceptedRisks) {
        Map<String, String> values = new HashMap<>(Map.of("refunds.accepted-risks", acceptedRisks));
        for (String setting : settings.strip().split(" ", -1)) {
            values.put("refunds." + setting.replaceFirst("=.*", ""), setting.replaceFirst(".*=", ""));
        }
        RefundsProperties properties =
                new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("refunds", RefundsProperties.class);
        try {
            new RiskCheck(properties, store.transactions).afterPropertiesSet();
            return "";
        } catch (StartupException rejected) {
            return rejected.getMessage();
        }
    }
}
