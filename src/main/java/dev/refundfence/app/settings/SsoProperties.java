package dev.refundfence.app.settings;

import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Single sign-on by OpenID Connect for the desk, the operators' web application (docs/how-to/single-sign-on.md). A caller is a service that
 * requests refunds. Immutable.
 *
 * @param issuer The OpenID Connect issuer URL, exactly as it appears in tokens. Setting it turns on single sign-on.
 * @param clientId Required for single sign-on. The desk's OAuth client ID.
 * @param clientSecret Required for single sign-on. The desk's OAuth client secret.
 * @param scopes The OAuth scopes to request. With these scopes, the identity provider must return a refresh token and the claims named in
 *     {@code person-claim} and {@code groups-claim}.
 * @param authorizationParameters extra parameters for the authorization request, such as {@code access_type=offline}
 * @param personClaim Required for single sign-on. A claim that identifies a person across all their accounts, and that users cannot change
 *     themselves.
 * @param groupsClaim the top-level claim that lists an account's groups
 * @param roles The groups that have the role {@code viewer}, {@code reviewer} or {@code approver}. Single sign-on requires at least one.
 * @param callers The groups that can see this caller's refunds. If this or {@code all-callers} is set, accounts see only the callers
 *     granted to their groups.
 * @param allCallers the groups that can see every caller and the system-wide pages
 * @param audience The audience required in access tokens for the operator API. Must differ from {@code client-id}. If unset, tokens are
 *     rejected.
 * @param maxAge how long an account's roles are trusted before a newer token is required
 */
public record SsoProperties(
        @DefaultValue("")
        @Pattern(
                regexp = "|https://[^\\s?#]+|http://(localhost|127\\.0\\.0\\.1)(:\\d+)?(/[^\\s?#]*)?",
                message = "must be a URL like https://host/path; http is allowed only for localhost")
        String issuer,

        @DefaultValue("") String clientId,
        @DefaultValue("") String clientSecret,
        @DefaultValue({"openid", "email", "offline_access"}) List<String> scopes,

        @DefaultValue
        List<
                        @Pattern(
                                regexp = EXTRA_PARAMETER_PATTERN,
                                message = "must be name=value, and must not be a parameter that the desk sets itself")
                        String>
                authorizationParameters,

        @DefaultValue("") String personClaim,
        @DefaultValue("groups") String groupsClaim,
        @DefaultValue Map<String, List<String>> roles,
        @DefaultValue Map<String, List<String>> callers,
        @DefaultValue List<String> allCallers,
        @DefaultValue("") String audience,

        @DefaultValue("10m")
        @DurationMin(seconds = 1, message = "must be 1s to 1h")
        @DurationMax(hours = 1, message = "must be 1s to 1h")
        Duration maxAge) {

    private static final List<String> ROLES = List.of("viewer", "reviewer", "approver");
    private static final String EXTRA_PARAMETER_PATTERN =
            "(?!(response_type|client_id|scope|state|redirect_uri|nonce|code_challenge\\w*)=)[\\w.-]+=.+";

    public boolean isOn() {
        return !issuer.isEmpty();
    }

    public List<String> rolesOf(Collection<?> groups) {
        return ROLES.stream()
                .filter(role -> !Collections.disjoint(roles.getOrDefault(role, List.of()), groups))
                .toList();
    }

    /** The callers whose refunds a member of these groups may see. Returns null if the member may see every caller's. */
    public @Nullable List<String> callersOf(Collection<?> groups) {
        if ((callers.isEmpty() && allCallers.isEmpty()) || !Collections.disjoint(allCallers, groups)) {
            return null;
        }
        return callers.entrySet().stream()
                .filter(caller -> !Collections.disjoint(caller.getValue(), groups))
                .map(Map.Entry::getKey)
                .toList();
    }

    List<String> validate() {
        List<String> errors = new ArrayList<>();
        if (!isOn()) {
            SettingsValidator.addErrorUnless(
                    errors,
                    Stream.of(clientId, clientSecret, audience).allMatch(String::isEmpty) && roles.isEmpty(),
                    "refunds.sso.issuer is not set, but other refunds.sso settings are");
            return errors;
        }
        SettingsValidator.addErrorUnless(
                errors, !clientId.isBlank(), "refunds.sso.client-id must be set to the desk's OAuth client ID");
        SettingsValidator.addErrorUnless(
                errors,
                !clientSecret.isBlank(),
                "refunds.sso.client-secret must be set to the desk's OAuth client secret");
        SettingsValidator.addErrorUnless(
                errors,
                !personClaim.isBlank(),
                "refunds.sso.person-claim must be set to a claim that identifies a person across all their accounts,"
                        + " such as an employee ID; use email only if nobody has two addresses");
        SettingsValidator.addErrorUnless(
                errors,
                !audience.equals(clientId) || audience.isEmpty(),
                "refunds.sso.audience must differ from client-id, or the operator API would accept the desk's ID tokens");
        SettingsValidator.addErrorUnless(errors, scopes.contains("openid"), "refunds.sso.scopes must include openid");
        SettingsValidator.addErrorUnless(
                errors,
                !roles.isEmpty() && ROLES.containsAll(roles.keySet()),
                "refunds.sso.roles must assign groups to one or more of " + ROLES
                        + ", for example refunds.sso.roles.viewer=support");
        return errors;
    }

    @Override
    public String toString() {
        return "Sso[issuer=" + issuer + ", clientId=" + clientId + "]";
    }
}
