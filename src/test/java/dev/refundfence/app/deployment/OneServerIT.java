package dev.refundfence.app.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.app.support.Guide;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.ChildProcess;
import dev.refundfence.services.CondaForge;
import dev.refundfence.services.Folders;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Ports;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Router;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows docs/how-to/one-server.md with the files of deploy/server, installed below a temporary folder. Only paths and ports are replaced.
 * The test takes the place of systemd: it runs each unit's commands with that unit's variables.
 */
@Tag("service")
@Tag("long")
@Tag("guides")
class OneServerIT {
    private static final Progress PROGRESS = Progress.printingTo(System.out);
    private static final String OFFICE = "127.0.0.2";
    private static final String STRANGER = "127.0.0.3";

    private final Path root = Folders.createTemporary("refunds-server");
    private final Map<String, Integer> ports = new HashMap<>();
    private final Deque<Runnable> stopActions = new ArrayDeque<>();
    private final String url = "https://localhost:" + Ports.reserveFree();
    private Guide shell;

    @AutoClose
    private FakeStripe stripe;

    @AutoClose
    private Router router;

    @AfterEach
    void stop() {
        stopActions.forEach(Runnable::run);
    }

    @Test
    void pays_over_tls_keeps_workflows_over_a_crash_and_is_restored_from_its_backup() throws Exception {
        MysqlNode database = MysqlNode.initialise(PROGRESS).orElseGet(() -> abort("there is no mysqld"));
        MysqlNode spare = database.copy();
        stripe = new FakeStripe();
        List.of("dumped", "held", "logged").forEach(key -> stripe.capture("pi_" + key, 100_000, "eur"));
        router = new Router(database.port(), Duration.ZERO);
        install();
        startMysql(database);
        runUnit("refund-fence-migrate");
        ChildProcess temporal = startUnit("refund-fence-temporal");
        start("caddy", "exec caddy run --config etc/caddy/Caddyfile");
        ChildProcess application = startApplication();

        runUnit("refund-fence-watchdog");
        await(curl(OFFICE, "/desk"));
        refund("dumped", 1_500);
        awaitState("dumped", "succeeded");
        assertThat(status(OFFICE, "/desk")).contains(url + "/desk/login");
        shell.run(asOperator("/providers/stripe"));
        assertThat(List.of(
                        status(STRANGER, "/desk"),
                        status(STRANGER, "/v1/refunds"),
                        status(STRANGER, "/webhooks/../desk")))
                .containsOnly("403 ");
        assertThat(shell.run(curl(STRANGER, "/webhooks/stripe") + " --data '{}'"))
                .contains("\"code\"");

        refund("held", 60_000);
        String run = awaitOpenRun("held");
        temporal.kill();
        temporal = startUnit("refund-fence-temporal");
        assertThat(awaitOpenRun("held")).isEqualTo(run);

        shell.run("set -a; . etc/refund-fence/backup.env; restic init");
        runUnit("refund-fence-backup");
        refund("logged", 1_500);
        awaitState("logged", "succeeded");
        runUnit("refund-fence-backup");
        String backupLogin = Files.readString(root.resolve("etc/refund-fence/backup.env"));
        application.kill();
        temporal.kill();
        database.close();
        shell.run("rm -r etc/refund-fence opt var/lib && mkdir etc/refund-fence");

        Files.writeString(root.resolve("etc/refund-fence/backup.env"), backupLogin);
        restoreOn(spare);
        startUnit("refund-fence-temporal");
        startApplication();

        for (String key : List.of("dumped", "logged")) {
            assertThat(refund(key, 1_500)).contains("\"replayed\":true", "\"state\":\"succeeded\"");
            assertThat(stripe.paidOrPendingAmounts("pi_" + key)).containsExactly(1_500L);
        }
        await(asOperator("/providers/stripe") + " | grep database_changed");
        runUnit("refund-fence-backup");
        assertThat(root.resolve("var/lib/refund-fence-backup/server"))
                .hasContent(spare.executeSql("SELECT @@server_uuid"));
    }

    /** Steps 1 and 2. */
    private void install() throws IOException, InterruptedException {
        String path = Stream.of(CondaForge.MYSQL_CLIENT, CondaForge.TEMPORAL, CondaForge.CADDY, CondaForge.RESTIC)
                .map(program -> program.findOnPathOrInstall(PROGRESS).orElseGet(() -> abort("there is no " + program)))
                .map(program -> program.getParent() + File.pathSeparator)
                .collect(Collectors.joining(
                        "",
                        Path.of(System.getProperty("java.home"), "bin") + File.pathSeparator,
                        System.getenv("PATH")));
        shell = new Guide(
                root,
                Map.of(
                        "PATH", path,
                        "HOME", "" + root,
                        "XDG_DATA_HOME", "" + root.resolve("data"),
                        "XDG_CONFIG_HOME", "" + root.resolve("config"),
                        "DESTDIR", "" + root,
                        "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"));
        shell.run("'%s/deploy/server/install' %s %s".formatted(Folders.home(), url.replace("https://", ""), OFFICE));

        ports.put("3306", router.port());
        List.of("7233", "8233", "8080", "8081").forEach(port -> ports.put(port, Ports.reserveFree()));
        try (Stream<Path> files =
                Stream.concat(Files.walk(root.resolve("etc")), Stream.of(root.resolve("opt/refund-fence/back-up")))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, relocate(Files.readString(file)));
            }
        }
        // For localhost, Caddy issues the certificate itself.
        Path caddyfile = root.resolve("etc/caddy/Caddyfile");
        Files.writeString(
                caddyfile,
                Files.readString(caddyfile)
                        .replaceFirst(
                                "\\{",
                                "{\nadmin off\nskip_install_trust\ndefault_bind 127.0.0.1\nhttp_port "
                                        + Ports.reserveFree()));

        // The settings that the file shows as comments must be real ones too.
        Path settings = root.resolve("etc/refund-fence/application.env");
        Files.writeString(
                settings,
                Files.readString(settings)
                                .replace("#REFUNDS_", "REFUNDS_")
                                .replace("acct_1A2b3C/live", stripe.settings().get("account"))
                                .replace("rk_live_...", stripe.settings().get("api-key"))
                                .replace("whsec_...", "whsec_" + "s".repeat(32))
                        + "REFUNDS_PROVIDERS_STRIPE_BASEURL=" + stripe.address() + "\n");
        Files.writeString(
                root.resolve("etc/refund-fence/backup.env"),
                "RESTIC_REPOSITORY=" + root.resolve("elsewhere") + "\n",
                StandardOpenOption.APPEND);
    }

    private String relocate(String text) {
        String moved = text.replaceAll("(?<=[ =])/(?=etc/|opt/|var/)|(?<=cd |--target )/(?=[\n)])", root + "/");
        return Pattern.compile("\\b(" + String.join("|", ports.keySet()) + ")\\b")
                .matcher(moved)
                .replaceAll(port -> "" + ports.get(port.group()));
    }

    private void startMysql(MysqlNode server) throws IOException, InterruptedException {
        server.setExtraOptions(Files.readAllLines(root.resolve("etc/mysql/conf.d/refund-fence.cnf")).stream()
                .filter(line -> line.matches("\\w.*"))
                .map(line -> "--" + line)
                .toList());
        stopActions.push(server::close);
        server.start();
        router.routeTo(server.port());
        Files.writeString(
                root.resolve("admin.cnf"),
                "[client]\nhost=127.0.0.1\nport=%d\nuser=%s\npassword=%s\n"
                        .formatted(server.port(), MysqlNode.USER, server.password()));
        shell.run("mysql --defaults-file=admin.cnf <etc/refund-fence/database.sql");
    }

    /** Steps 2 to 4 of the page's restore. */
    private void restoreOn(MysqlNode server) throws IOException, InterruptedException {
        shell.run(relocate(Guide.block("one-server", "restic snapshots")));
        shell.run(
                "mkdir -p var/lib/refund-fence-backup; echo 'not this one' >var/lib/refund-fence-backup/refunds-9999.sql");
        shell.run(relocate(Guide.block("one-server", "restic restore")));
        startMysql(server);
        shell.run("cd var/lib/refund-fence-backup; cp ~/admin.cnf .\n"
                + Guide.block("restore", "dump=")
                + Guide.block("restore", "--skip-gtids")
                + Guide.block("restore", "./refunds verify").replaceAll("\\./refunds \\w+", "true"));
        assertThat(runUnit("refund-fence-migrate")).contains("our records are consistent");
    }

    private ChildProcess startApplication() throws IOException, InterruptedException {
        ChildProcess application = startUnit("refund-fence");
        await("curl -fs http://127.0.0.1:" + ports.get("8081") + "/actuator/health/readiness");
        return application;
    }

    private String runUnit(String name) throws IOException, InterruptedException {
        return shell.run(script(name, ""));
    }

    private ChildProcess startUnit(String name) throws IOException {
        return start(name, script(name, "exec "));
    }

    /** What systemd would do for the unit, as shell commands. */
    private String script(String unit, String beforeCommand) throws IOException {
        String text = Files.readString(root.resolve("etc/systemd/system/" + unit + ".service"));
        return text.replace("\\\n", " ")
                .lines()
                .map(line -> line.split("=", 2))
                .map(pair -> switch (pair[0]) {
                    case "EnvironmentFile" -> "set -a; . " + pair[1];
                    case "WorkingDirectory" -> "cd " + pair[1];
                    case "ExecStart" -> beforeCommand + pair[1];
                    default -> "";
                })
                .collect(Collectors.joining("\n", "mkdir -p var/lib/" + unit + "\n", "\n"));
    }

    private ChildProcess start(String name, String script) {
        List<String> command = List.of("sh", "-ec", "cd '" + root + "'\n" + script);
        ChildProcess process = ChildProcess.start(
                new ChildProcess.Command(name, command, shell.variables(), root.resolve(name + ".log")),
                Duration.ofSeconds(30));
        stopActions.push(process::kill);
        return process;
    }

    private String refund(String key, long cents) throws IOException, InterruptedException {
        return shell.run(asCaller("/v1/refunds") + """
                 -H 'Idempotency-Key: %s' -H 'Content-Type: application/json' \
                --data '{"amount_minor":%d,"currency":"EUR","payment":{"provider":"stripe","provider_payment_id":"pi_%1$s"}}'
                """.formatted(key, cents));
    }

    private void awaitState(String key, String state) throws IOException, InterruptedException {
        await(asCaller("/v1/refunds/" + key) + " | grep '\"state\":\"" + state + "\"'");
    }

    private String awaitOpenRun(String key) throws IOException, InterruptedException {
        return await("temporal workflow describe --address 127.0.0.1:" + ports.get("7233") + " -o json -w refund/shop/"
                + key + " >run.json && grep -q STATUS_RUNNING run.json && grep -m 1 runId run.json");
    }

    /** Repeats the command until it succeeds, and returns what it prints then. */
    private String await(String command) throws IOException, InterruptedException {
        return shell.run("for try in $(seq 300); do if %s; then exit; fi; sleep 0.5; done; tail -n 20 *.log; exit 1"
                .formatted(command));
    }

    private String asCaller(String path) {
        return ". etc/refund-fence/caller.env; " + curl(OFFICE, path)
                + " --fail-with-body -H \"Authorization: Bearer $REFUND_FENCE_BEARER_KEY\"";
    }

    private String asOperator(String path) {
        return ". etc/refund-fence/application.env; " + curl(OFFICE, "/operator/v1" + path)
                + " --fail-with-body -u \"ann:${REFUNDS_OPERATORS_0_PASSWORD#*\\}}\"";
    }

    /** The HTTP status, and where it redirects to. */
    private String status(String from, String path) throws IOException, InterruptedException {
        return shell.run(curl(from, path) + " -H 'X-Forwarded-For: " + OFFICE
                + "' -o /dev/null -w '%{http_code} %{redirect_url}'");
    }

    private String curl(String from, String path) {
        return "curl -sS -4 --path-as-is --cacert data/caddy/pki/authorities/local/root.crt --interface " + from + " "
                + url + path;
    }
}
