package dev.refundfence.app.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Guide;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Jars;
import dev.refundfence.services.Progress;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.StackPort;
import dev.refundfence.services.TemporalServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * Runs the packaged jars with the variables that docker-compose.yml gives them, and follows the guides. Only the servers' addresses and
 * the database logins are replaced. Needs curl and openssl, but no Docker.
 */
@Tag("service")
@Tag("long")
@Tag("shop")
class ComposeIT {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+):[?-][^}]*}");
    private static final Path FOLDER = Folders.createTemporary("refunds-compose");
    private static final Map<StackPort, Integer> PORTS = StackPort.reserveFreePorts();
    private static final Guide SHELL = new Guide(FOLDER, Map.of("CURL_HOME", "" + FOLDER));
    private static final Map<String, String> DOT_ENV = new HashMap<>();
    private static final Deque<Runnable> STOP_ACTIONS = new ArrayDeque<>();

    @AutoClose
    private static FakeStripe stripe;

    @BeforeAll
    static void start() throws Exception {
        stripe = new FakeStripe();
        // Docker's gateway hides that a request comes from this machine. This header has the same effect.
        Files.writeString(FOLDER.resolve(".curlrc"), "header = \"X-Forwarded-For: 172.18.0.1\"\n");
        var settings = new StringBuilder(Guide.block("compose", "sk_test_…")
                .replace("sk_test_…", stripe.settings().get("api-key")));
        settings.append("REFUNDS_PROVIDERS_STRIPE_BASE_URL=%s\n".formatted(stripe.address()));
        PORTS.forEach((port, number) -> settings.append("%s=%d\n".formatted(port.variable(), number)));
        Path file = Files.writeString(FOLDER.resolve(".env"), settings);
        SHELL.run("cp -R '%1$s/deploy' '%1$s/docker-compose.yml' . && deploy/make-secrets".formatted(Folders.home()));
        Files.readAllLines(file).stream()
                .map(line -> line.split("=", 2))
                .forEach(pair -> DOT_ENV.put(pair[0], pair[1]));

        SchemaAccess books = DatabaseServer.shared().freshSchema();
        Instance ledger = launch(
                "ledger",
                "ledger/target/ledger-exec.jar",
                Map.of(
                        "LEDGER_ACCEPTED_RISKS",
                        "lost-commits",
                        "LEDGER_DB_URL",
                        books.url(),
                        "LEDGER_DB_USER",
                        books.migrationUser(),
                        "LEDGER_DB_PASSWORD",
                        books.migrationPassword()));
        STOP_ACTIONS.push(TemporalServer.inJvm(PORTS.get(StackPort.TEMPORAL))::close);
        SchemaAccess refunds = DatabaseServer.shared().freshSchema();
        refunds.migrate(DatabaseStartup::migrate);
        Instance application = launch(
                "application",
                "src/target/refunds-exec.jar",
                Map.of(
                        "REFUNDS_ACCEPTED_RISKS",
                        "lost-commits",
                        "REFUNDS_DB_URL",
                        refunds.url(),
                        "REFUNDS_DB_USER",
                        refunds.user(),
                        "REFUNDS_DB_PASSWORD",
                        refunds.password()));
        application.awaitReady();
        ledger.awaitReady();
    }

    @AfterAll
    static void stop() {
        STOP_ACTIONS.forEach(Runnable::run);
    }

    @Test
    void documented_refund_example_works_with_bearer_token() throws Exception {
        SHELL.run(Guide.block("compose", "deploy/test-payment"));
        awaitPaid("return-1");

        var desk = new DeskClient(asCaller("printf %s $REFUND_FENCE_URL"))
                .logIn("operator", asCaller("printf %s $DESK_PASSWORD"));
        assertThat(desk.open("/desk/refund?caller=shop&key=return-1")
                        .select("a[href*=/namespaces/default/]")
                        .eachAttr("href"))
                .isNotEmpty()
                .allMatch(link -> link.startsWith("http://" + address(StackPort.TEMPORAL_UI) + "/namespaces/default/"));
    }

    @Test
    void provider_can_be_configured_in_the_env_file() throws Exception {
        stripe.capture("pi_1", 2_000, "USD");

        asCaller(Guide.block("compose", "pi_…").replace("pi_…", "pi_1"));

        awaitPaid("return-2");
        assertThat(stripe.paidOrPendingAmounts("pi_1")).containsExactly(100L);
    }

    @Test
    void running_sample_payment_script_twice_creates_one_refund() throws Exception {
        SHELL.run("deploy/test-payment twice 3000; deploy/test-payment twice 3000");

        awaitPaid("refund-twice");
        assertThat(asCaller(get("payments/twice"))).contains("\"refunded_minor\":3000", "\"refundable_minor\":7000");
    }

    @Test
    void sample_payment_script_prints_why_refund_was_rejected() throws Exception {
        assertThat(SHELL.runRejected("deploy/test-payment too-much 10001"))
                .contains("POST /v1/refunds", "exceeds_refundable");
    }

    private static void awaitPaid(String key) throws Exception {
        asCaller("""
                for try in $(seq 120); do %1$s | grep '"state":"succeeded"' && exit; sleep 0.5; done
                %1$s; exit 1
                """.formatted(get("refunds/" + key)));
    }

    private static String get(String path) {
        return "curl -sS -H \"Authorization: Bearer $REFUND_FENCE_BEARER_KEY\" $REFUND_FENCE_URL/v1/" + path;
    }

    private static String asCaller(String commands) throws Exception {
        return SHELL.run(". deploy/caller.env\n" + commands);
    }

    private static Instance launch(String name, String jar, Map<String, String> databaseLogin) throws IOException {
        Map<String, Map<String, Map<String, Object>>> compose =
                new Yaml().load(Files.readString(FOLDER.resolve("docker-compose.yml")));
        Map<String, Object> service = compose.get("services").get(name);
        Map<String, String> environment = new HashMap<>(service.containsKey("env_file") ? DOT_ENV : Map.of());
        ((Map<?, ?>) service.get("environment"))
                .forEach((key, value) -> environment.put("" + key, resolve("" + value)));
        int port = PORTS.get(StackPort.valueOf(name.toUpperCase(Locale.ROOT)));
        int management = PORTS.get(StackPort.valueOf(name.toUpperCase(Locale.ROOT) + "_MANAGEMENT"));
        environment.putAll(databaseLogin);
        environment.putAll(Map.of("SERVER_PORT", "" + port, "MANAGEMENT_SERVER_PORT", "" + management));
        environment.putAll(Map.of("SERVER_ADDRESS", "127.0.0.1", "MANAGEMENT_SERVER_ADDRESS", "127.0.0.1"));
        List<String> arguments = new ArrayList<>(List.of(
                "@" + Folders.home().resolve(".mvn/short-lived.options"),
                "-jar",
                "" + Jars.unpack(Folders.home().resolve(jar), FOLDER)));
        ((List<?>) service.getOrDefault("command", List.of())).forEach(word -> arguments.add("" + word));
        var instance = new Instance(
                Progress.printingTo(System.out),
                new Instance.LaunchSpec(name, arguments, environment, port, management, FOLDER.resolve(name + ".log")));
        STOP_ACTIONS.push(instance::kill);
        instance.launch();
        return instance;
    }

    private static String resolve(String value) {
        return VARIABLE.matcher(value)
                .replaceAll(variable -> DOT_ENV.get(variable.group(1)))
                .replace("temporal:7233", address(StackPort.TEMPORAL))
                .replace("ledger:8090", address(StackPort.LEDGER))
                .replace("application:8080", address(StackPort.APPLICATION));
    }

    private static String address(StackPort port) {
        return "127.0.0.1:" + PORTS.get(port);
    }
}
