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
 * @param issuer The issuer's address, exactly as its tokens name it. It must be https, except on this machine. Without
 *     it, single sign-on is off.
 * @param clientId Required with an issuer. The desk's OAuth client id at the issuer.
 * @param clientSecret Required with an issuer. The desk's OAuth client secret. Changing it ends all sessions that began by single sign-on.
 * @param scopes The OAuth scopes that the desk asks for. With them, the issuer must send the person claim, the groups
 *     claim and a refresh token.
 * @param authorizationParameters Further parameters of the authorization request, each as {@code name=value}, such as
 *     {@code access_type=offline}.
 * @param personClaim Required with an issuer. The claim that is the same in all accounts of one person, and that nobody
 *     can choose for themselves. Its value has 1 to 57 characters of {@code A-Z a-z 0-9 . _ @ + ' -}.
 * @param groupsClaim The claim that lists an account's groups. It must not be nested in another.
 * @param roles The groups that have the role {@code viewer}, {@code reviewer} or {@code approver}. With an issuer, at
 *     least one is required.
 * @param callers The groups that may see this caller's refunds. Once this or {@code all-callers} is set, an account
 *     sees only the callers that its groups give it.
 * @param allCallers The groups that may see every caller, and the pages about the whole installation.
 * @param audience The audience that an access token for the operator API must name. It must differ from the desk's id.
 *     Without it, no token is accepted.
 * @param maxAge For how long an account's roles are trusted without a newer token. At the desk it counts from the issuer's last answer, and
 *     at the API from the token's {@code iat}.
 */
public record SsoProperties(
        @DefaultValue("")
        @Pattern(
                regexp = "|https://[^\\s?#]+|http://(localhost|127\\.0\\.0\\.1)(:\\d+)?(/[^\\s?#]*)?",
                message = "must be like https://host/path; http is for this machine only")
        String issuer,

        @DefaultValue("") String clientId,
        @DefaultValue("") String clientSecret,
        @DefaultValue({"openid", "email", "offline_access"}) List<String> scopes,

        @DefaultValue
        List<
                        @Pattern(
                                regexp = EXTRA_PARAMETER_PATTERN,
                                message = "must be name=value, and not one that the desk sets itself")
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
                    "refunds.sso.issuer is not set, but other keys of refunds.sso are");
            return errors;
        }
        SettingsValidator.addErrorUnless(
                errors, !clientId.isBlank(), "refunds.sso.client-id must be the desk's id at the issuer");
        SettingsValidator.addErrorUnless(
                errors, !clientSecret.isBlank(), "refunds.sso.client-secret must be the desk's secret at the issuer");
        SettingsValidator.addErrorUnless(
                errors,
                !personClaim.isBlank(),
                "refunds.sso.person-claim must name a claim that is the same in all accounts of one person, such as an employee's id;"
                        + " email will do only if no person has two addresses");
        SettingsValidator.addErrorUnless(
                errors,
                !audience.equals(clientId) || audience.isEmpty(),
                "refunds.sso.audience must differ from client-id, or the desk's ID tokens would open the operator API");
        SettingsValidator.addErrorUnless(errors, scopes.contains("openid"), "refunds.sso.scopes must include openid");
        SettingsValidator.addErrorUnless(
                errors,
                !roles.isEmpty() && ROLES.containsAll(roles.keySet()),
                "refunds.sso.roles must name groups for some of " + ROLES + ", like refunds.sso.roles.viewer=support");
        return errors;
    }

    @Override
    public String toString() {
        return "Sso[issuer=" + issuer + ", clientId=" + clientId + "]";
    }
}
