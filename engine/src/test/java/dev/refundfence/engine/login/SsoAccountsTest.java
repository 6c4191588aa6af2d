package dev.refundfence.engine.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.login.SsoAccounts.Claims;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class SsoAccountsTest {
    private static final Instant START = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final SsoAccounts accounts = new SsoAccounts(store.transactions, store.transactions, "https://issuer");

    private List<String> token(String person, int second, String... roles) {
        return accounts.recordClaimsAndGetRoles(
                new Claims("account-1", person, List.of(roles), START.plusSeconds(second)));
    }

    @Test
    void older_token_keeps_only_roles_that_newer_token_also_has() {
        assertThat(token("ann", 1, "viewer", "reviewer")).containsExactly("viewer", "reviewer");
        assertThat(token("ann", 2, "viewer", "approver")).containsExactly("viewer", "approver");

        assertThat(token("ann", 1, "viewer", "reviewer")).containsExactly("viewer");
        assertThat(accounts.rolesOf("ann")).containsExactlyInAnyOrder("viewer", "approver");
    }

    @Test
    void fewer_roles_win_when_token_timestamps_tie() {
        token("ann", 1, "viewer", "approver");
        token("ann", 1, "viewer");

        assertThat(token("ann", 1, "viewer", "approver")).containsExactly("viewer");
    }

    @Test
    void same_account_cannot_sign_in_under_new_name() {
        token("ann", 1, "reviewer", "approver");

        assertThat(token("ann.lee", 2, "reviewer", "approver")).isNull();
        assertThat(accounts.rolesOf("ann.lee")).isEmpty();
    }

    @Test
    void roles_expire_after_one_week() {
        token("ann", -8 * 86_400, "reviewer");

        assertThat(accounts.rolesOf("ann")).isEmpty();
    }

    @Test
    void accounts_of_another_issuer_have_no_roles() {
        token("ann", 1, "reviewer");

        assertThat(new SsoAccounts(store.transactions, store.transactions, "https://other").rolesOf("ann"))
                .isEmpty();
    }
}
