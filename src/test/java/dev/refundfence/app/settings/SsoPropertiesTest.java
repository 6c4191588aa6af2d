package dev.refundfence.app.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class SsoPropertiesTest {
    private final Map<String, String> settings = new HashMap<>(Map.ofEntries(
            Map.entry("refunds.db.url", "jdbc:mysql://h/refunds"),
            Map.entry("refunds.db.user", "app"),
            Map.entry("refunds.workflow-authentication", "namespace"),
            Map.entry("refunds.providers.ledger.secret", "s".repeat(32)),
            Map.entry("refunds.desk.session-key", "hidden".repeat(6)),
            Map.entry("refunds.sso.issuer", "https://login.example/shop"),
            Map.entry("refunds.sso.client-id", "desk"),
            Map.entry("refunds.sso.client-secret", "hidden".repeat(4)),
            Map.entry("refunds.sso.person-claim", "employee_id"),
            Map.entry("refunds.sso.roles.approver", "finance,treasury"),
            Map.entry("refunds.operators[0].name", "robot"),
            Map.entry("refunds.operators[0].password", "{noop}" + "s".repeat(32)),
            Map.entry("refunds.operators[0].roles", "viewer")));

    private RefundsProperties bound() {
        return new Binder(new MapConfigurationPropertySource(settings))
                .bindOrCreate("refunds", RefundsProperties.class);
    }

    @Test
    void sso_groups_are_mapped_to_operator_roles() {
        assertThat(bound().validate()).isEmpty();
        assertThat(bound().sso().rolesOf(List.of("sales", "treasury"))).containsExactly("approver");
        assertThat(bound().toString()).doesNotContain("hidden");
    }

    @ParameterizedTest
    @CsvSource({
        "refunds.sso.issuer, http://login.example, refunds.sso.issuer must be a URL like https",
        "refunds.sso.issuer, '', refunds.sso.issuer is not set",
        "refunds.sso.authorization-parameters, state=1, not be a parameter that the desk sets",
        "refunds.sso.client-secret, '', refunds.sso.client-secret must be",
        "refunds.desk.session-key, '', refunds.desk.session-key",
        "refunds.desk.session-key, short, at least 32",
        "refunds.sso.person-claim, '', a person across all their accounts",
        "refunds.sso.audience, desk, must differ from client-id",
        "refunds.sso.roles.admin, it, refunds.sso.roles must assign groups",
        "refunds.operators[0].roles, reviewer, refunds.operators[].person must be set"
    })
    void error_explains_how_to_fix_an_unsafe_setting(String key, String value, String fault) {
        settings.put(key, value);

        assertThat(bound().validate()).singleElement().asString().contains(fault);
    }
}
