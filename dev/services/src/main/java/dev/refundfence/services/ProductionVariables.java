package dev.refundfence.services;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps environment variables that configure a real installation away from tests and from the commands {@code demo}, {@code up} and {@code
 * bench}.
 *
 * <p>Example: an operator's shell exports {@code TEMPORAL_ADDRESS} and {@code REFUNDS_PROVIDERS_STRIPE_API_KEY}. A test that inherited
 * them would overwrite the installation's records in Temporal, and could refund real payments. So {@code ./refunds} starts those JVMs
 * without such variables, a JVM that still has one refuses to go on, and no {@link ChildProcess} inherits one.
 */
public final class ProductionVariables {
    // Every prefix that the application, the ledger, a client or one of their libraries reads. Spring also accepts
    // lower case and dots. The launcher has the same list.
    private static final Pattern SETTING_NAME = Pattern.compile(
            "(?i)(refunds|refund[._-]?fence|ledger|temporal|spring|springdoc|server|management|logging|otel)[._-].*");

    // Without these, Temporal's SDK reads an API key from the user's home folder, and Spring reads ./application.yml.
    private static final Map<String, String> IGNORE_SETTINGS_FILES =
            Map.of("TEMPORAL_CONFIG_FILE", "/no/such/file", "SPRING_CONFIG_LOCATION", "optional:classpath:/");

    private static final Set<String> JVM_VARIABLES = Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final Pattern PROPERTY_OPTION = Pattern.compile("-D([^=\\s]+)");

    static final String TEST_PREFIX = "TEST_";

    private ProductionVariables() {}

    /** Removes the production variables from this map, and adds {@link #IGNORE_SETTINGS_FILES}. */
    static void removeFrom(Map<String, String> environment) {
        productionNamesIn(environment).forEach(environment::remove);
        environment.putAll(IGNORE_SETTINGS_FILES);
    }

    /**
     * Checks that this environment has no production variable.
     *
     * @throws IllegalArgumentException with their names, and without their values
     */
    public static void requireNoneIn(Map<String, String> environment) {
        List<String> names = productionNamesIn(environment);
        if (!names.isEmpty()) {
            throw new IllegalArgumentException("These variables may point to a real installation: " + names
                    + ". Unset them. ./refunds unsets them for you, unless they are passed as JVM options.");
        }
    }

    /** Our settings that are given with {@code TEST_}, without that prefix: {@code TEST_REFUNDS_LEASE} gives {@code REFUNDS_LEASE}. */
    public static Map<String, String> testSettingsIn(Map<String, String> environment) {
        return environment.entrySet().stream()
                .filter(variable -> variable.getKey().startsWith(TEST_PREFIX))
                .map(variable -> Map.entry(variable.getKey().substring(TEST_PREFIX.length()), variable.getValue()))
                .filter(variable -> SETTING_NAME.matcher(variable.getKey()).matches())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static List<String> productionNamesIn(Map<String, String> environment) {
        return environment.entrySet().stream()
                .filter(variable -> SETTING_NAME.matcher(variable.getKey()).matches()
                        || settingPropertyNamesIn(variable).findAny().isPresent())
                .filter(variable -> !variable.getValue().equals(IGNORE_SETTINGS_FILES.get(variable.getKey())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** The names of the system properties in a variable such as {@code JAVA_TOOL_OPTIONS=-Drefunds.db.url=…} that are our settings. */
    private static Stream<String> settingPropertyNamesIn(Map.Entry<String, String> variable) {
        return PROPERTY_OPTION
                .matcher(JVM_VARIABLES.contains(variable.getKey()) ? variable.getValue() : "")
                .results()
                .map(option -> option.group(1))
                .filter(SETTING_NAME.asMatchPredicate());
    }
}
