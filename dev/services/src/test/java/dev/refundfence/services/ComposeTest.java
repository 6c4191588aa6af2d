package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** docker-compose.yml says the same as the code. Needs no Docker. */
class ComposeTest {
    /** The keys that the Compose Specification gives a service and that this file uses: a misspelt one would be rejected by compose. */
    private static final Set<String> SERVICE_KEYS = Set.of(
            "image",
            "build",
            "command",
            "env_file",
            "environment",
            "ports",
            "volumes",
            "healthcheck",
            "depends_on",
            "profiles",
            "stop_grace_period",
            "user");

    private static final SchemaAccess SCHEMA = new SchemaAccess("jdbc:mysql://h/s", "m", "mp", "u", "p");

    private final Map<String, Map<String, Object>> services = new LinkedHashMap<>();
    private Map<String, Object> root = Map.of();

    @BeforeEach
    void read() throws IOException {
        LoaderOptions strict = new LoaderOptions();
        strict.setAllowDuplicateKeys(false);
        try (var reader = Files.newBufferedReader(Folders.home().resolve("docker-compose.yml"))) {
            root = map(new Yaml(new SafeConstructor(strict)).load(reader));
        }
        map(root.get("services")).forEach((name, service) -> services.put(name, map(service)));
    }

    @Test
    void compose_file_defines_expected_services_with_valid_keys() {
        assertThat(root.keySet()).isEqualTo(Set.of("name", "services", "volumes"));
        assertThat(services.keySet())
                .isEqualTo(Set.of("database", "temporal", "ledger", "migrate", "application", "prometheus", "grafana"));
        services.values().forEach(service -> assertThat(SERVICE_KEYS).containsAll(service.keySet()));
        services.remove("migrate");
        services.values().forEach(service -> assertThat(service).containsKeys("ports", "healthcheck"));
    }

    @Test
    void ports_are_local_only_and_configurable() {
        assertThat(services.remove("migrate")).doesNotContainKey("ports");
        assertThat(services.values().stream().flatMap(service -> strings(service.get("ports")).stream()))
                .allMatch(port -> port.startsWith("127.0.0.1:"));
        // `up` starts no watchers.
        services.keySet().removeAll(Set.of("prometheus", "grafana"));
        Set<String> shown = services.values().stream()
                .flatMap(service -> strings(service.get("ports")).stream())
                .map(port -> port.replaceFirst(":\\d+$", ""))
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> wanted = Arrays.stream(StackPort.values())
                // It is in deploy/compose.fake-stripe.yml.
                .filter(port -> port != StackPort.FAKE_STRIPE)
                .map(port -> "127.0.0.1:${" + port.variable() + ":-" + port.defaultPort() + "}")
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(shown).isEqualTo(wanted);
    }

    @Test
    void containers_get_same_environment_variables_as_non_docker_setup() {
        StackPlan plan = new StackPlan(Path.of("f"), Map.of(), TemporalOptions.Storage.FILE_WITH_UI, Map.of());
        StackSettings settings = new StackSettings(plan, SCHEMA, SCHEMA);
        Set<String> application =
                new TreeSet<>(settings.connectionVariables("t").keySet());
        application.addAll(settings.operators.variables().keySet());
        application.addAll(StackPlan.persistent(Path.of("f")).settings().keySet());
        application.addAll(
                List.of("REFUNDS_CALLERS_SHOP_BEARERKEYHASHES_0", "REFUNDS_DESK_URL", "REFUNDS_DESK_TEMPORAL_UI"));
        application.addAll(List.of("REFUNDS_REVIEW_ALLOW_PLAIN_HTTP", "REFUNDS_ALLOW_PLAIN_HTTP_BEARER_KEYS"));
        assertThat(variables("application")).isEqualTo(application);
        assertThat(variables("ledger")).isEqualTo(settings.ledgerVariables().keySet());
    }

    @Test
    void database_settings_match_non_docker_setup() {
        assertThat(strings(services.get("database").get("command")))
                .containsExactlyInAnyOrderElementsOf(
                        DatabaseOptions.persistent(Path.of("any")).serverOptions());
    }

    @Test
    void application_waits_for_migration_and_does_not_get_migration_password() {
        Map<String, Object> application = services.get("application");
        assertThat(map(application.get("depends_on")))
                .containsEntry("migrate", Map.of("condition", "service_completed_successfully"));
        assertThat(application.get("environment").toString())
                .doesNotContain("${STACK_MIGRATION", "${STACK_DATABASE_PASSWORD");
    }

    @Test
    void application_cannot_see_unrelated_secrets(@TempDir Path folder) {
        Map<String, Object> environment = map(services.get("application").get("environment"));

        assertThat(Compose.readOrCreateSecrets(folder.resolve(".env"), folder.resolve("log"))
                        .keySet())
                .filteredOn(name -> !environment.toString().contains("${" + name + ":"))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(environment).containsEntry(name, ""));
    }

    @Test
    void default_profile_excludes_monitoring_services() {
        assertThat(services.keySet())
                .filteredOn(name -> services.get(name).containsKey("profiles"))
                .containsExactly("prometheus", "grafana");
    }

    @Test
    void generated_secrets_are_unique_and_stored_privately(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve(".env"), "STACK_GRAFANA_PORT=3001");
        Map<String, String> made = Compose.readOrCreateSecrets(file, folder.resolve("log"));

        assertThat(made.values()).hasSize(13).doesNotHaveDuplicates().allMatch(secret -> secret.length() >= 48);
        assertThat(Compose.readOrCreateSecrets(file, folder.resolve("log"))).isEqualTo(made);
        assertThat(Files.readAllLines(file)).contains("STACK_GRAFANA_PORT=3001");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        String required = "(\\{noop})?\\$\\{(" + String.join("|", made.keySet()) + "):\\?run deploy/make-secrets}";
        for (Map<String, Object> service : services.values()) {
            assertThat(map(service.getOrDefault("environment", Map.of())).entrySet())
                    .filteredOn(variable -> variable.getKey().matches("(?!STACK_).*(PASSWORD|SECRET).*"))
                    .map(variable -> variable.getValue().toString())
                    .doesNotHaveDuplicates()
                    .allMatch(value -> value.matches(required));
        }
        assertThat(Folders.home().resolve("deploy/schemas.sh")).content().doesNotContainPattern("IDENTIFIED BY '[^$]");
    }

    @Test
    void jdbc_url_options_in_compose_file_match_java_code() {
        String settings = new DatabaseAddress(1, "u", "p")
                .url("s")
                .replaceFirst(".*\\?", "")
                // Between containers the connection uses TLS.
                .replace("sslMode=DISABLED", "sslMode=PREFERRED");
        for (String service : List.of("application", "ledger")) {
            Map<String, Object> environment = map(services.get(service).get("environment"));
            String url = environment.entrySet().stream()
                    .filter(variable -> variable.getKey().endsWith("_DB_URL"))
                    .map(variable -> variable.getValue().toString())
                    .collect(Collectors.joining());
            assertThat(url).endsWith("?" + settings);
        }
    }

    @Test
    void referenced_files_exist() {
        Path docker = Folders.home().resolve("deploy");
        assertThat(docker.resolve("Dockerfile")).exists();
        assertThat(services.values().stream()
                        .filter(service -> service.containsKey("volumes"))
                        .flatMap(service -> strings(service.get("volumes")).stream())
                        .filter(volume -> volume.startsWith("./"))
                        .map(volume -> Folders.home().resolve(volume.substring(2, volume.indexOf(':')))))
                .hasSize(4)
                .allSatisfy(file -> assertThat(file).exists());
    }

    private Set<String> variables(String service) {
        Map<String, Object> environment = map(services.get(service).get("environment"));
        Set<String> names = new TreeSet<>(environment.keySet());
        // Only a container must listen on more than the loopback address.
        names.remove("SERVER_ADDRESS");
        names.removeIf(name -> name.startsWith("STACK_"));
        return names;
    }

    private static List<String> strings(Object list) {
        return ((List<?>) list).stream().map(Object::toString).toList();
    }

    private static Map<String, Object> map(Object value) {
        Map<String, Object> map = new LinkedHashMap<>();
        ((Map<?, ?>) value).forEach((key, entry) -> map.put(key.toString(), entry));
        return map;
    }
}
