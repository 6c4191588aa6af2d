package dev.refundfence.engine.login;

import static dev.refundfence.engine.schema.Tables.SSO_ACCOUNTS;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.schema.tables.records.SsoAccountsRecord;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Stores the latest claims that the single sign-on provider issued for each account, so that roles can be revoked. Once any instance sees a
 * token without a role, the account's older tokens and sessions lose that role too. Methods throw the database's exceptions. Thread-safe.
 */
public final class SsoAccounts {

    // The issuer does not tell us when an account is deleted, so its roles expire after this time.
    private static final Duration ROLES_EXPIRE_AFTER = Duration.ofDays(7);

    private final Transactions reads;
    private final Transactions writes;
    private final String issuer;

    /**
     * What a verified token says.
     *
     * @param subject the issuer's id of the account
     * @param person whose account it is, in lower case
     * @param roles its roles, and the callers that it may see, such as {@code reviewer} and {@code caller:shop}
     * @param issuedAt by the issuer's clock, in whole seconds
     */
    public record Claims(String subject, String person, List<String> roles, Instant issuedAt) implements Serializable {}

    /** Reads and writes use separate connection pools, so that known tokens still work while writes are blocked. */
    public SsoAccounts(Transactions reads, Transactions writes, String issuer) {
        this.reads = reads;
        this.writes = writes;
        this.issuer = Sha256.hex(issuer);
    }

    /**
     * Stores the token's claims if they are the account's newest. Returns the roles that both this token and the newest have. Returns null
     * if the account was recorded as another person's, because under a second name one operator could both propose and approve a decision.
     */
    public @Nullable List<String> recordClaimsAndGetRoles(Claims claims) {
        Condition account = SSO_ACCOUNTS.ISSUER.eq(issuer).and(SSO_ACCOUNTS.SUBJECT.eq(Sha256.hex(claims.subject())));
        SsoAccountsRecord newest = reads.read(tx -> tx.fetchOne(SSO_ACCOUNTS, account));
        if (newest == null && claims.roles().isEmpty()) {
            return List.of();
        }
        if (newest == null) {
            insertWithoutRoles(claims);
        }
        if (newest == null || mergeNewerClaims(newest, claims)) {
            newest = writes.write(tx -> {
                SsoAccountsRecord row =
                        tx.selectFrom(SSO_ACCOUNTS).where(account).forUpdate().fetchSingle();
                if (mergeNewerClaims(row, claims)) {
                    row.update();
                }
                return row;
            });
        }
        return newest.getPerson().equals(claims.person()) ? rolesInBoth(newest, claims) : null;
    }

    // A transaction of its own: a duplicate leaves a shared lock, and two logins that went on to update would deadlock.
    // ON DUPLICATE KEY UPDATE is no way out, because MariaDB then demands the right to update every inserted column.
    private void insertWithoutRoles(Claims claims) {
        writes.write(tx -> tx.execute(
                "INSERT IGNORE INTO sso_accounts (issuer, subject, person, roles, issued_at) VALUES (?, ?, ?, '', '1970-01-01')",
                issuer,
                Sha256.hex(claims.subject()),
                claims.person()));
    }

    /**
     * Copies newer claims into the row, and returns whether it has changed. Of two tokens from the same second, only
     * the roles that both have are kept.
     */
    private static boolean mergeNewerClaims(SsoAccountsRecord row, Claims claims) {
        boolean isNewer = claims.issuedAt().isAfter(row.getIssuedAt());
        String roles = String.join(",", isNewer ? claims.roles() : rolesInBoth(row, claims));
        boolean changes = isNewer || (claims.issuedAt().equals(row.getIssuedAt()) && !roles.equals(row.getRoles()));
        if (changes) {
            row.setRoles(roles);
            row.setIssuedAt(claims.issuedAt());
        }
        return changes;
    }

    private static List<String> rolesInBoth(SsoAccountsRecord row, Claims claims) {
        return parseRoles(row.getRoles()).filter(claims.roles()::contains).toList();
    }

    /** The roles of all accounts of this person, from tokens of the last week; empty if there is none. */
    public Set<String> rolesOf(String person) {
        return reads
                .read(tx -> tx.select(SSO_ACCOUNTS.ROLES)
                        .from(SSO_ACCOUNTS)
                        .where(SSO_ACCOUNTS.ISSUER.eq(issuer), SSO_ACCOUNTS.PERSON.eq(person))
                        .and(SSO_ACCOUNTS.ISSUED_AT.gt(DatabaseClock.nowPlus(ROLES_EXPIRE_AFTER.negated())))
                        .fetch(SSO_ACCOUNTS.ROLES))
                .stream()
                .flatMap(SsoAccounts::parseRoles)
                .collect(Collectors.toSet());
    }

    private static Stream<String> parseRoles(String column) {
        return Stream.of(column.split(",", -1)).filter(role -> !role.isEmpty());
    }
}
