package dev.refundfence.app.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.app.intake.IntakeClient.Response;
import dev.refundfence.app.support.FailoverScene;
import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.client.Cancellation;
import dev.refundfence.services.CondaForge;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Jars;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Follows docs/how-to/back-up.md and restore.md with MySQL's own tools. Each backup is older than refunds that were paid since. Money is
 * counted at a Stripe that forgets each key at once. The second test goes on where the first has ended.
 */
@Tag("service")
@Tag("long")
@Tag("guides")
@TestMethodOrder(OrderAnnotation.class)
class RestoreIT {

    private static final String BACKUP_PASSWORD = "password-for-backups";

    private static MysqlNode first;
    private static MysqlNode spare;
    private static FailoverScene scene;
    private static Guide guide;

    /**
     * The refunds of one loss.
     *
     * @param paid wait in the backup, and were paid after it
     * @param cancelled wait in the backup, and were cancelled after it
     * @param forgotten were registered, requested and paid after the backup
     */
    private record Lost(List<String> paid, List<String> cancelled, List<String> forgotten) {}

    @BeforeAll
    static void start() throws IOException {
        Progress progress = Progress.printingTo(System.out);
        Path mysqldump =
                CondaForge.MYSQL_CLIENT.findOnPathOrInstall(progress).orElseGet(() -> abort("there is no mysqldump"));
        first = MysqlNode.initialise(progress).orElseGet(() -> abort("there is no mysqld"));
        spare = first.copy();
        first.start();
        scene = FailoverScene.withDevelopmentTemporal(first);
        guide = scene.guide(Folders.createTemporary("refunds-restore"), mysqldump.getParent());
        // The real launcher would run Maven first.
        Path jar = Jars.unpack(Folders.home().resolve("src/target/refunds-exec.jar"), guide.folder());
        Files.setPosixFilePermissions(
                Files.writeString(
                        guide.folder().resolve("refunds"), "#!/bin/sh\nexec java -jar '" + jar + "' \"$@\"\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    @AfterAll
    static void stop() throws IOException {
        if (scene != null) {
            scene.close();
            first.close();
            spare.close();
        }
    }

    @Test
    @Order(1)
    void dump_and_binary_log_that_are_restored_on_a_new_server_pay_nothing_twice() throws Exception {
        prepareBackups(first);
        Process copying = guide.shell(Guide.block("back-up", "--stop-never"))
                .redirectErrorStream(true)
                .redirectOutput(guide.folder().resolve("copying.log").toFile())
                .start();
        List<String> inDump = refunded("dumped");
        guide.run(Guide.block("back-up", "mysqldump"));
        List<String> inBinaryLog = refunded("logged");
        Lost lost = loseAfter("server", () -> interruptOnceUpToDate(copying));
        first.close();

        scene.stack.application().stop();
        spare.start();
        writeLogin("admin.cnf", spare, MysqlNode.USER, spare.password());
        runAsAdministrator(Guide.block("deploy", "CREATE DATABASE")
                .replaceFirst("…", scene.schema.migrationPassword())
                .replaceFirst("…", scene.schema.password()));
        guide.run(Guide.block("restore", "dump=") + Guide.block("restore", "--skip-gtids"));
        scene.routeTo(spare);

        assertThat(scene.query("SELECT GROUP_CONCAT(operation_key) FROM refund_jobs WHERE state = 'succeeded'")
                        .split(",", -1))
                .containsExactlyInAnyOrderElementsOf(concat(inDump, inBinaryLog));
        recover(lost);
        scene.assertPaid(concat(inDump, inBinaryLog), 1);
    }

    /** No witness of the loss survives, and the server keeps its name, so only the page's mark shows that it was restored. */
    @Test
    @Order(2)
    void dump_that_is_restored_on_the_same_server_beside_an_empty_temporal_pays_nothing_twice() throws Exception {
        prepareBackups(spare);
        Lost lost = loseAfter("both", () -> guide.run(Guide.block("back-up", "mysqldump")));
        scene.stack.application().kill();
        scene.stack.temporal().kill();

        scene.stack.temporal().restart();
        runAsAdministrator("DROP DATABASE refunds");
        guide.run(Guide.block("restore", "dump="));

        recover(lost);
    }

    private static void prepareBackups(MysqlNode server) throws IOException, InterruptedException {
        writeLogin("admin.cnf", server, MysqlNode.USER, server.password());
        runAsAdministrator(Guide.block("back-up", "CREATE USER").replace("…", BACKUP_PASSWORD));
        writeLogin("backup.cnf", server, "refunds_backup", BACKUP_PASSWORD);
    }

    private static void writeLogin(String file, MysqlNode server, String user, String password) throws IOException {
        Files.writeString(
                guide.folder().resolve(file),
                Guide.block("back-up", "[client]")
                        .replace("db.example", "127.0.0.1")
                        .replace("3306", "" + server.port())
                        .replace("refunds_backup", user)
                        .replace("…", password));
    }

    private static void runAsAdministrator(String sql) throws IOException, InterruptedException {
        guide.run("mysql --defaults-file=admin.cnf <<'END'\n" + sql + "\nEND\n");
    }

    private static List<String> refunded(String prefix) {
        List<String> names = requested(prefix);
        scene.awaitState(names, "succeeded");
        return names;
    }

    private static List<String> requested(String prefix) {
        List<String> names = scene.payments(prefix, 3);
        names.forEach(name -> scene.request(scene.http, name));
        return names;
    }

    private interface Backup {
        void end() throws IOException, InterruptedException;
    }

    /** Lets refunds wait, ends the backup, and then does what the backup will lack. */
    private static Lost loseAfter(String prefix, Backup backup) throws IOException, InterruptedException {
        scene.control("\"sends_paused\":true");
        List<String> paid = requested(prefix + "paid");
        List<String> cancelled = requested(prefix + "cancelled");
        backup.end();
        for (String name : cancelled) {
            // After an earlier loss, a cancel is remembered until a look-up has found no send.
            scene.await(
                    "the cancel of " + name,
                    () -> List.of(Cancellation.CANCELLED, Cancellation.IN_PROGRESS)
                            .contains(scene.http.cancel(name)));
        }
        scene.control("\"sends_paused\":false");
        scene.awaitState(cancelled, "cancelled");
        scene.awaitState(paid, "succeeded");
        return new Lost(paid, cancelled, refunded(prefix + "forgotten"));
    }

    /** The copy of the binary log gets all commits so far, and then loses its connection. */
    private static void interruptOnceUpToDate(Process copying) throws InterruptedException {
        String[] end = first.executeSql(
                        "SELECT CONCAT(LOCAL->>'$.binary_log_file', ' ', LOCAL->>'$.binary_log_position')"
                                + " FROM performance_schema.log_status")
                .split(" ", -1);
        Path file = guide.folder().resolve("binlog").resolve(end[0]);
        scene.await("the copy of " + file, () -> file.toFile().length() >= Long.parseLong(end[1]));
        first.executeSql("KILL "
                + first.executeSql("SELECT id FROM performance_schema.processlist WHERE user = 'refunds_backup'"));
        copying.waitFor();
    }

    /** Steps 3 to 8 of the restore. */
    private static void recover(Lost lost) throws IOException, InterruptedException {
        assertThat(guide.run(Guide.block("restore", "./refunds verify"))).contains("our records are consistent");
        scene.stack.application().start();

        assertThat(guide.runRefused(Guide.block("restore", "--new-database --reason")))
                .containsPattern("bank transfers that operators recorded after \\d{4}-");
        guide.run(Guide.block("restore", "--transfers-checked"));

        lost.forgotten().forEach(scene::register);
        lost.forgotten().forEach(name -> scene.request(scene.http, name));
        closeWebhookGap();

        scene.awaitState(lost.cancelled(), "manual_review lost_commits");
        lost.cancelled().forEach(RestoreIT::confirmNothingMoved);

        List<String> paid = concat(lost.paid(), lost.forgotten());
        scene.awaitState(paid, "succeeded");
        scene.assertPaid(refunded("after" + paid.getFirst()), 1);
        scene.assertPaid(paid, 1);
        scene.assertPaid(lost.cancelled(), 0);
        assertThat(scene.query("SELECT COUNT(*) FROM refund_jobs WHERE closed_at IS NULL"))
                .isEqualTo("0");
        assertThat(guide.run("./refunds verify")).contains("open cases: 0");
    }

    private static void closeWebhookGap() throws IOException, InterruptedException {
        // A gap's version is the number of the adoption.
        String gap = "gap " + scene.query("SELECT epoch FROM database_identity");
        String proposal = guide.run(Guide.block("restore", "webhook-gap accept").replace("gap 1", gap))
                .replaceFirst("(?s).*resolution (\\d+): awaiting_approval.*", "$1");
        var second = scene.stack.operators().second();
        String login = "export REFUNDS_OPERATOR=%s REFUNDS_OPERATOR_PASSWORD=%s\n";
        String approval = Guide.block("restore", "webhook-gap approve").replace("17", proposal);
        assertThat(guide.run(login.formatted(second.name(), second.secret()) + approval.replace("gap 1", gap)))
                .contains("applied");
    }

    private static void confirmNothingMoved(String name) {
        var operators = new OperatorProbe(scene.stack);
        Response proposal = operators.propose(scene.stack.caller().caller(), name, "confirm_nothing_moved", "");
        operators.approve(proposal, operators.effectOf(proposal));
    }

    private static List<String> concat(List<String> some, List<String> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }
}
