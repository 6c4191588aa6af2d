package dev.refundfence.app.settings;

import dev.refundfence.core.Money;
import dev.refundfence.http.webhook.Webhook;
import dev.refundfence.signature.CallerSecrets;
import dev.refundfence.signature.WebhookSecret;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validation;
import jakarta.validation.ValidatorFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;

/**
 * Validates {@link RefundsProperties} by its annotations, and by the rules that annotations cannot express. It collects
 * all errors, so that one failed start reports them together.
 */
final class SettingsValidator {

    private SettingsValidator() {}

    static List<String> validate(RefundsProperties settings) {
        List<String> errors = new ArrayList<>(InstalledProviders.loadErrors());
        addErrorUnless(errors, RefundsProperties.Db.isValidUrl(settings.db().url()), RefundsProperties.Db.URL_RULE);
        try (ValidatorFactory validators = Validation.byDefaultProvider()
                .configure()
                .messageInterpolator(new ParameterMessageInterpolator())
                .buildValidatorFactory()) {
            validators.getValidator().validate(settings).stream()
                    .map(SettingsValidator::describe)
                    .sorted()
                    .forEach(errors::add);
        }
        settings.enabledProviders()
                .forEach((name, provider) ->
                        provider.validate().forEach(error -> errors.add("refunds.providers." + name + "." + error)));
        Set<String> names = new HashSet<>();
        settings.operators()
                .forEach(operator -> addErrorUnless(
                        errors,
                        names.add(operator.name().toLowerCase(Locale.ROOT)),
                        "refunds.operators has a duplicate name; names are case-insensitive"));
        addErrorUnless(
                errors,
                settings.desk().sessionKey().matches("\\S{32,}")
                        || (settings.operators().isEmpty() && !settings.sso().isOn()),
                "refunds.desk.session-key (REFUNDS_DESK_SESSION_KEY) must be a random secret of at least 32 characters,"
                        + " the same on all instances (openssl rand -hex 32)");
        String chat = settings.desk().chatWebhook();
        if (!chat.isBlank()) {
            addErrorIfUnparsable(errors, "refunds.desk.chat-webhook", () -> Webhook.parseAddress(chat));
            addErrorUnless(
                    errors,
                    settings.desk().url().startsWith("http"),
                    "refunds.desk.url must be an absolute URL like https://host/desk, because chat notifications link to it");
        }
        errors.addAll(settings.sso().validate());
        addErrorUnless(
                errors,
                !settings.sso().isOn()
                        || settings.operators().stream()
                                .allMatch(operator -> !operator.person().isEmpty()
                                        || Set.of("viewer").containsAll(operator.roles())),
                "refunds.operators[].person must be set for each reviewer and approver, because single sign-on is on."
                        + " Set it to the account owner's value of the claim in refunds.sso.person-claim;"
                        + " otherwise the owner could approve their own proposals");
        Set<String> keys = new HashSet<>();
        settings.callers().forEach((caller, callerSettings) -> {
            CallerSecrets.read("refunds.callers", caller, callerSettings.secrets(), errors);
            checkAmounts(errors, "refunds.callers." + caller + ".limits.", callerSettings.limits());
            addErrorUnless(
                    errors,
                    callerSettings.bearerKeyHashes().stream().allMatch(keys::add),
                    "refunds.callers." + caller + ".bearer-key-hashes has a key that is already in use");
            RefundsProperties.EventReceiver hook = callerSettings.events();
            if (hook.isSet()) {
                addErrorIfUnparsable(
                        errors, "refunds.callers." + caller + ".events.url", () -> Webhook.parseAddress(hook.url()));
                addErrorIfUnparsable(
                        errors,
                        "refunds.callers." + caller + ".events.secret",
                        () -> WebhookSecret.decode(hook.secret()));
            }
        });
        RefundsProperties.Alone alone = settings.alone();
        checkAmounts(errors, "refunds.alone.per-payment.", alone.perPayment());
        checkAmounts(errors, "refunds.alone.per-day.", alone.perDay());
        addErrorUnless(
                errors,
                alone.perPayment().keySet().equals(alone.perDay().keySet()),
                "refunds.alone.per-payment and refunds.alone.per-day must list the same currencies, because both limits apply");
        checkAmounts(errors, "refunds.approval.above.", settings.approval().above());
        checkReferences(errors, settings);
        return List.copyOf(errors);
    }

    /** Checks the settings that refer to a provider or a caller, because under a misspelt name they would not apply. */
    private static void checkReferences(List<String> errors, RefundsProperties settings) {
        Set<String> providers = settings.providers().keySet();
        checkAmong(
                errors, "refunds.desk.dashboards", settings.desk().dashboards().keySet(), providers);
        Set<String> callers = settings.callers().keySet();
        checkAmong(errors, "refunds.sso.callers", settings.sso().callers().keySet(), callers);
        for (int i = 0; i < settings.operators().size(); i++) {
            checkAmong(
                    errors,
                    "refunds.operators[" + i + "].callers",
                    settings.operators().get(i).callers(),
                    callers);
        }
    }

    private static void checkAmong(List<String> errors, String key, Collection<String> named, Set<String> configured) {
        addErrorUnless(errors, configured.containsAll(named), key + " may contain only " + new TreeSet<>(configured));
    }

    /** The error text, such as {@code refunds.lease must be …}. It omits the value, which may be a secret. */
    private static String describe(ConstraintViolation<?> violation) {
        StringBuilder key = new StringBuilder("refunds");
        violation.getPropertyPath().forEach(node -> {
            key.append(
                    node.getIndex() != null
                            ? "[" + node.getIndex() + "]"
                            : node.getKey() != null ? "." + node.getKey() : "");
            key.append(node.getName().startsWith("<") ? "" : "." + DataObjectPropertyName.toDashedForm(node.getName()));
        });
        return key + " " + violation.getMessageTemplate();
    }

    // Checks the currency codes too, because a limit under a misspelt code would not apply to the intended currency.
    private static void checkAmounts(List<String> errors, String key, Map<String, Long> amounts) {
        amounts.forEach((currency, minor) -> addErrorUnless(
                errors,
                Money.isCurrency(currency.toUpperCase(Locale.ROOT)) && minor >= 0 && minor <= Money.MAX_MINOR,
                key + currency + " must be an ISO 4217 code and 0 to " + Money.MAX_MINOR + " minor units"));
    }

    static void addErrorIfUnparsable(List<String> errors, String key, Runnable parsing) {
        try {
            parsing.run();
        } catch (IllegalArgumentException wrong) {
            errors.add(key + " " + wrong.getMessage());
        }
    }

    static void addErrorUnless(List<String> errors, boolean isValid, String error) {
        if (!isValid) {
            errors.add(error);
        }
    }
}
