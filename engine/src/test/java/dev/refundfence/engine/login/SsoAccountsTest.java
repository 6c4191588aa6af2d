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
    void old_token_cannot_restore_a_revoked_role() {
        assertThat(token("ann", 1, "viewer", "reviewer")).containsExactly("viewer", "reviewer");
        assertThat(token("ann", 2, "viewer", "approver")).containsExactly("viewer", "approver");

        assertThat(token("ann", 1, "viewer", "reviewer")).containsExactly("viewer");
        assertThat(accounts.rolesOf("ann")).containsExactlyInAnyOrder("viewer", "approver");
    }

    @Test
    void tokens_issued_at_the_same_time_grant_only_the_roles_they_share() {
        token("ann", 1, "viewer", "approver");
        token("ann", 1, "viewer");

        assertThat(token("ann", 1, "viewer", "approver")).containsExactly("viewer");
    }

    @Test
    void renamed_account_cannot_sign_in() {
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
    void roles_do_not_carry_over_to_another_identity_provider() {
        token("ann", 1, "reviewer");

        assertThat(new SsoAccounts(store.transactions, store.transactions, "https://other").rolesOf("ann"))
                .isEmpty();
    }
}
