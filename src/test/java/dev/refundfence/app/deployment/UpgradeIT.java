package dev.refundfence.app.deployment;

import static dev.refundfence.app.support.FailoverScene.AMOUNT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.app.support.FailoverScene;
import dev.refundfence.app.support.Guide;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeProvider.Fault;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Jars;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Ports;
import dev.refundfence.services.Progress;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows docs/how-to/upgrade.md, there and back, while a caller requests refunds at two instances. The new build adds a column to every
 * table, and neither build can replay the other's workflow runs. Money is counted at a Stripe that forgets each key at once.
 */
@Tag("service")
@Tag("long")
@Tag("guides")
class UpgradeIT {

    private static final String OLD = "refund-fence-old.jar";
    private static final String NEW = "refund-fence-new.jar";
    private static final Progress PROGRESS = Progress.printingTo(System.out);

    private final Path folder = Folders.createTemporary("refunds-upgrade");
    private final Path log = folder.resolve("instances.log");
    private final List<Instance> instances = new ArrayList<>();

    private MysqlNode database;
    private FailoverScene scene;
    private Guide guide;
    private volatile boolean callerStops;

    @BeforeEach
    void startTwoOldInstances() throws IOException {
        database = MysqlNode.initialise(PROGRESS).orElseGet(() -> abort("there is no mysqld"));
        database.start();
        scene = FailoverScene.withDevelopmentTemporal(database);
        guide = scene.guide(folder);
        Files.copy(Folders.home().resolve("src/target/refunds-exec.jar"), folder.resolve(OLD));
        buildNewVersion();
        instances.add(scene.stack.application());
        instances.add(start(OLD, Ports.reserveFree(), Ports.reserveFree()));
    }

    @AfterEach
    void stop() throws IOException {
        callerStops = true;
        instances.forEach(Instance::kill);
        if (scene != null) {
            scene.close();
            database.close();
        }
    }

    @Test
    void two_builds_share_the_refunds_in_flight_and_each_is_paid_once_without_a_person() throws Exception {
        List<RefundClient> clients = instances.stream().map(this::client).toList();
        var caller = CompletableFuture.supplyAsync(
                () -> requestRefunds(clients),
                task -> Thread.ofPlatform().daemon().start(task));
        List<String> begunByOld = pendingAtStripe("old");

        guide.run(Guide.block("upgrade", "jar migrate"));
        assertThat(scene.query("SELECT MAX(version) FROM flyway_schema_history"))
                .isEqualTo("2.1");
        replaceInTurn(NEW);
        complete(begunByOld);
        assertThat(guide.run(Guide.block("upgrade", NEW + " verify"))).contains("our records are consistent");

        List<String> begunByNew = pendingAtStripe("new");
        guide.run(Guide.block("upgrade", "jar migrate").replace(NEW, OLD));
        replaceInTurn(OLD);
        complete(begunByNew);

        callerStops = true;
        List<String> requested = caller.join();
        scene.awaitState(requested, "succeeded");
        scene.assertPaid(requested, 1);
        scene.assertPaid(begunByOld, 1);
        scene.assertPaid(begunByNew, 1);
        assertThat(guide.run(Guide.block("upgrade", OLD + " verify")))
                .contains("our records are consistent", "open cases: 0");
        assertThat(scene.query("SELECT COUNT(*) FROM refund_transitions WHERE to_state = 'manual_review'"))
                .isEqualTo("0");
        assertThat(Files.readAllLines(log).stream().anyMatch(line -> line.contains("did not claim it and is replaced")))
                .as("a run of the other build was replaced")
                .isTrue();
        System.out.println(requested.size() + " refunds were requested during the upgrade and the way back");
    }

    private void replaceInTurn(String jar) throws IOException, InterruptedException {
        replace(0, jar);
        String since = scene.query("SELECT CAST(UTC_TIMESTAMP(6) AS CHAR)");
        for (Instance instance : instances) {
            String claims = "SELECT COUNT(*) FROM refund_attempts WHERE kind = 'send' AND claimed_at > '" + since
                    + "' AND worker LIKE '" + instance.process().orElseThrow().pid() + "@%'";
            scene.await("a send by each build", () -> !scene.query(claims).equals("0"));
        }
        replace(1, jar);
    }

    private void replace(int number, String jar) throws IOException, InterruptedException {
        Instance before = instances.get(number);
        int managementPort = URI.create(before.managementUrl()).getPort();
        before.stop();
        instances.set(number, start(jar, URI.create(before.url()).getPort(), managementPort));
        guide.run(Guide.block("upgrade", "readiness").replace("8081", "" + managementPort));
    }

    private Instance start(String jar, int port, int managementPort) {
        Map<String, String> variables = new HashMap<>(scene.stack.applicationVariables());
        variables.put("SERVER_PORT", "" + port);
        variables.put("MANAGEMENT_SERVER_PORT", "" + managementPort);
        List<String> arguments = List.of("-jar", "" + Jars.unpack(folder.resolve(jar), folder), "serve");
        var instance =
                new Instance(PROGRESS, new Instance.LaunchSpec(jar, arguments, variables, port, managementPort, log));
        instance.start();
        return instance;
    }

    // Refunds

    /** Their workflow runs stay open until {@link #complete}. */
    private List<String> pendingAtStripe(String prefix) {
        List<String> names = scene.payments(prefix, 3);
        for (String name : names) {
            scene.stripe.setInitialStatus("pi_" + name, "pending");
            scene.request(scene.http, name);
            scene.await(
                    "the send of " + name,
                    () -> !scene.stripe.paidOrPendingAmounts("pi_" + name).isEmpty());
        }
        return names;
    }

    private void complete(List<String> pending) {
        pending.forEach(name -> scene.stripe.setStatusOfAllRefunds("pi_" + name, "succeeded"));
        scene.awaitState(pending, "succeeded");
    }

    private RefundClient client(Instance instance) {
        return new HttpRefundClient(
                URI.create(instance.url()),
                scene.stack.caller().caller(),
                scene.stack.caller().secret(),
                Duration.ofSeconds(3),
                HttpClient.newHttpClient());
    }

    /** Each try goes to the other instance, as through a load balancer. Stripe's reply to every third refund is lost. */
    private List<String> requestRefunds(List<RefundClient> clients) {
        List<String> names = new ArrayList<>();
        var tries = new AtomicInteger();
        while (!callerStops) {
            String name = "load" + names.size();
            scene.stripe.capture("pi_" + name, 3 * AMOUNT, "eur");
            if (names.size() % 3 == 0) {
                scene.stripe.injectFaults("pi_" + name, Fault.REPLY_IS_LOST);
            }
            scene.await("the acceptance of " + name, () -> {
                RefundClient client = clients.get(tries.getAndIncrement() % clients.size());
                // Without its amount, so that the registration reads the payment too.
                client.register(new NewPayment(name, "stripe", "pi_" + name, null));
                Acceptance answer = client.request(new NewRefund(name, name, new Money(AMOUNT, "EUR")));
                return answer instanceof Acceptance.Accepted || answer instanceof Acceptance.AlreadyAccepted;
            });
            names.add(name);
            FailoverScene.pause();
        }
        return names;
    }

    // The second build

    /** Adds files to a copy of the jar. Its folder of classes comes before its libraries on the class path. */
    private void buildNewVersion() throws IOException {
        Path compiled = compileWorkflowWithAnotherStep();
        try (FileSystem jar = FileSystems.newFileSystem(Files.copy(folder.resolve(OLD), folder.resolve(NEW)));
                Stream<Path> classes = Files.list(compiled)) {
            Path migrations = Files.createDirectories(jar.getPath("BOOT-INF/classes/db/migration"));
            Files.writeString(migrations.resolve("V2.1__add_columns.sql"), addColumnToEveryTable());
            Path workflow = Files.createDirectories(jar.getPath("BOOT-INF/classes/dev/refundfence/workflow"));
            for (Path file : classes.toList()) {
                Files.copy(file, workflow.resolve("" + file.getFileName()));
            }
        }
    }

    private String addColumnToEveryTable() {
        String tables = database.executeSql(
                "SET group_concat_max_len = 100000",
                "SELECT GROUP_CONCAT(table_name) FROM information_schema.tables WHERE table_schema = 'refunds'"
                        + " AND table_type = 'BASE TABLE' AND table_name <> 'flyway_schema_history'");
        return Stream.of(tables.split(",", -1))
                .map(table -> "ALTER TABLE " + table + " ADD COLUMN added_later INT NOT NULL DEFAULT 0;\n")
                .collect(Collectors.joining());
    }

    /** Returns the folder of the class files. */
    private Path compileWorkflowWithAnotherStep() throws IOException {
        String source = Files.readString(
                Folders.home().resolve("workflows/src/main/java/dev/refundfence/workflow/RefundWorkflowImpl.java"));
        String run = "public RefundResult run(RefundRequest request) {";
        assertThat(source).containsOnlyOnce(run);
        Path changed = Files.writeString(
                folder.resolve("RefundWorkflowImpl.java"),
                source.replace(run, run + " Workflow.sideEffect(Boolean.class, () -> true);"));
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", "" + folder.resolve("classes"), "" + changed);
        assertThat(status).isZero();
        return folder.resolve("classes/dev/refundfence/workflow");
    }
}
