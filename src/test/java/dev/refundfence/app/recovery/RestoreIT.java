package dev.refundfence.app.recovery;

import static dev.refundfence.app.recovery.Installation.FULL;
import static dev.refundfence.app.recovery.Installation.PARTIAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.app.recovery.Installation.TestRefund;
import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.fake.FakeProvider.ContractViolation;
import dev.refundfence.services.CondaForge;
import dev.refundfence.services.Instance;
import dev.refundfence.services.MysqlNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Follows docs/how-to/restore.md, and runs its commands as they are printed. Each test has its own installation. */
@Tag("service")
@Tag("long")
@Tag("recovery")
class RestoreIT {
    // By default, a refund waits for Adyen's webhook for days before it needs review.
    private static final Map<String, String> SHORT_ADYEN_LIMITS = Map.of(
            "REFUNDS_PROVIDERS_ADYEN_CONTRACT_PENDING_FOR", "20s",
            "REFUNDS_PROVIDERS_ADYEN_CONTRACT_UNKNOWN_FOR", "20s");

    private static final String BACKUP_PASSWORD = "password-for-backups";

    private Servers servers;
    private Installation installation;
    private Instance instance;
    private Guide shell;

    /**
     * What happened after the backup, at both providers. The paid refunds are full and partial ones. Half of each list is open in the
     * backup, and the backup has neither the requests nor the payments of the other half.
     *
     * @param missing the refunds that the backup does not have
     * @param sends how many refund requests the providers had received at the time of the loss
     */
    private record Loss(List<TestRefund> paid, List<TestRefund> cancelled, List<TestRefund> missing, int sends) {}

    private void start(Map<String, String> settings) throws IOException {
        Path mysqldump = CondaForge.MYSQL_CLIENT
                .findOnPathOrInstall(Servers.PROGRESS)
                .orElseGet(() -> abort("there is no mysqldump"));
        servers = new Servers();
        installation = new Installation(servers.first, servers.temporal().address(), settings);
        instance = installation.stack.application();
        shell = installation.shell(mysqldump.getParent());
        installation.awaitSucceeded(installation.requestAtEachProvider(PARTIAL));
    }

    @AfterEach
    void stop() throws IOException {
        if (installation != null) {
            installation.close();
        }
        if (servers != null) {
            servers.close();
        }
    }

    @Test
    void refunds_resume_with_one_command_after_planned_database_switchover() throws Exception {
        start(Map.of());
        installation.stripe.violate(ContractViolation.IGNORES_KEYS);
        servers.startReplica();
        var load = new Load(installation, List.of(installation.client));
        try (load) {
            installation.awaitMoreSends(20);

            servers.first.executeSql("SET GLOBAL super_read_only = ON");
            servers.catchUpAndStopReplication();
            servers.promoteReplica();
            installation.routeTo(servers.spare);
            installation.router.disconnectClients();
            awaitRecoveryMode("server_changed");
            shell.run(Guide.block("restore", "--nothing-lost"));

            installation.awaitMoreSends(20);
        }

        installation.assertAllPaidOnceWithoutReview("a planned move under load");
        assertThat(shell.runRejected(Guide.block("restore", "--data-lost"))).contains("recovery mode is not on");
        assertThat(installation.count("provider_controls WHERE sends_paused")).isZero();
    }

    @Test
    void promotion_of_a_lagging_replica_is_detected() throws Throwable {
        start(SHORT_ADYEN_LIMITS);
        servers.startReplica();
        Instance second = installation.stack.addApplication();
        second.start();
        Loss loss = workAfter(servers::catchUpAndStopReplication);

        servers.first.close();
        servers.promoteReplica();
        installation.routeTo(servers.spare);

        awaitRecoveryMode("commit_missing");
        assertThat(shell.runRejected(Guide.block("restore", "--nothing-lost"))).contains("data was lost");
        endRecoveryModeAndRepeatRequests(loss);
        resendWebhooksAndUploadReport(loss);
        resumeAndDecideReviews(loss);
        assertRecovered("a lagging replica", loss);
    }

    @Test
    void database_restore_is_detected_before_any_refund_is_sent() throws Throwable {
        start(SHORT_ADYEN_LIMITS);
        prepareBackups();
        Loss loss = workAfter(() -> shell.run(Guide.block("restore", "mysqldump")));
        instance.stop();
        installation.stripe.forgetIdempotencyKeys();

        runAsAdministrator("DROP DATABASE refunds");
        shell.run(Guide.block("restore", "dump=") + "./refunds migrate");
        assertThat(installation.count("refund_jobs WHERE state = 'ready' AND due_at <= UTC_TIMESTAMP(6)"))
                .as("refunds that are due in the backup")
                .isEqualTo(6);
        instance.start();

        awaitRecoveryMode("result_missing");
        assertThat(shell.runRejected(Guide.block("restore", "--nothing-lost"))).contains("data was lost");
        endRecoveryModeAndRepeatRequests(loss);
        resendWebhooksAndUploadReport(loss);
        resumeAndDecideReviews(loss);
        assertRecovered("an unannounced restore", loss);
    }

    /** Temporal is lost too, and nobody resends a webhook or uploads a report. That leaves Stripe's payment read and Adyen's keys. */
    @Test
    void database_can_be_restored_on_new_server_from_dump_and_binlog() throws Throwable {
        start(SHORT_ADYEN_LIMITS);
        prepareBackups();
        Process copying = shell.shell(Guide.block("restore", "--stop-never"))
                .redirectErrorStream(true)
                .redirectOutput(shell.folder().resolve("copying.log").toFile())
                .start();
        shell.run(Guide.block("restore", "mysqldump"));
        // Only the binary log has these, and no caller repeats them.
        installation.awaitSucceeded(installation.requestAtEachProvider(PARTIAL));
        Loss loss = workAfter(() -> disconnectOnceUpToDate(copying));
        instance.kill();
        servers.first.close();
        servers.loseTemporalData();
        installation.stripe.forgetIdempotencyKeys();

        servers.spare.start();
        installation.routeTo(servers.spare);
        writeLogin("admin.cnf", MysqlNode.USER, servers.spare.password());
        runAsAdministrator(Guide.block("deploy", "CREATE DATABASE")
                .replaceFirst("…", installation.schema.migrationPassword())
                .replaceFirst("…", installation.schema.password()));
        shell.run(Guide.block("restore", "dump=") + Guide.block("restore", "--skip-gtids"));
        assertThat(shell.run(Guide.block("restore", "./refunds verify"))).contains("our records are consistent");
        instance.start();

        awaitRecoveryMode("operator");
        endRecoveryModeAndRepeatRequests(loss);
        resumeAndDecideReviews(loss);
        assertRecovered("a restore on a new server", loss);
    }

    /** Takes the backup, and then pays and cancels refunds. Temporal is down at first, so that the backup has unsent refunds that are due. */
    private Loss workAfter(Executable backup) throws Throwable {
        servers.temporal().kill();
        List<TestRefund> openPaid =
                concat(installation.requestAtEachProvider(FULL), installation.requestAtEachProvider(PARTIAL));
        List<TestRefund> openCancelled = installation.requestAtEachProvider(PARTIAL);

        backup.execute();

        List<TestRefund> missingPaid =
                concat(installation.requestAtEachProvider(FULL), installation.requestAtEachProvider(PARTIAL));
        List<TestRefund> missingCancelled = installation.requestAtEachProvider(PARTIAL);
        List<TestRefund> paid = concat(openPaid, missingPaid);
        List<TestRefund> cancelled = concat(openCancelled, missingCancelled);
        cancelled.forEach(installation::cancel);
        servers.temporal().restart();
        installation.awaitSucceeded(paid);
        installation.await(
                "Temporal to list the completed workflows",
                () -> servers.countWorkflows("ExecutionStatus = 'Completed'") >= paid.size());
        return new Loss(paid, cancelled, concat(missingPaid, missingCancelled), installation.sends());
    }

    private void awaitRecoveryMode(String cause) throws IOException, InterruptedException {
        installation.await(
                "recovery mode with the cause " + cause,
                () -> installation.recoveryCause().equals(cause));
        assertThat(shell.run("./refunds recovery status")).contains("recovery end");
        assertThat(Installation.health(instance, "/recovery")).contains("recovery end");
    }

    /** Step 3, and the callers' part of the checklist. */
    private void endRecoveryModeAndRepeatRequests(Loss loss) throws IOException, InterruptedException {
        shell.run(Guide.block("restore", "--data-lost"));

        loss.missing().forEach(installation::register);
        loss.missing().forEach(installation::request);
        loss.cancelled().forEach(installation::cancel);
    }

    /** The last item of the checklist. Adyen cannot resend a delivered webhook. */
    private void resendWebhooksAndUploadReport(Loss loss) throws IOException, InterruptedException {
        for (String event : installation.stripe.events()) {
            assertThat(Http.post(installation.stripe.signedWebhook(event), installation.webhookUrl("stripe")))
                    .isBetween(200, 299);
        }
        List<TestRefund> atAdyen = loss.paid().stream()
                .filter(refund -> refund.provider().equals("adyen"))
                .toList();
        Files.writeString(shell.folder().resolve("report.csv"), adyenReport(atAdyen));
        // The exit status is 1 because the report has open differences.
        assertThat(shell.runRejected("./refunds settlement adyen report.csv")).contains("not_booked_yet");
    }

    private String adyenReport(List<TestRefund> paid) {
        String header = "Merchant Account,Psp Reference,Creation Date,TimeZone,Type,Modification Reference,"
                + "Gross Currency,Gross Debit (GC),Gross Credit (GC),Net Debit (NC),"
                + "Modification Merchant Reference,Batch Number\n";
        String now = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT)
                .format(LocalDateTime.now(ZoneOffset.UTC));
        String payout = "ShopECOM,," + now + ",UTC,MerchantPayout,batch 1,,,,9.00,,1\n";
        return paid.stream()
                .map(refund -> "ShopECOM,%1$s,%2$s,UTC,Refunded,%3$s,EUR,%4$s,,%4$s,%5$s,1\n"
                        .formatted(
                                refund.id(),
                                now,
                                installation.adyen.refundIds(refund.id()).getFirst(),
                                BigDecimal.valueOf(refund.amount(), 2),
                                installation
                                        .adyen
                                        .receivedFields(refund.id())
                                        .getFirst()
                                        .get("reference")))
                .collect(Collectors.joining("", header, payout));
    }

    /** Steps 5 and 6. */
    private void resumeAndDecideReviews(Loss loss) throws IOException, InterruptedException {
        assertThat(installation.sends())
                .as("sends between the loss and the resume")
                .isEqualTo(loss.sends());
        for (String provider : Installation.PROVIDERS) {
            shell.run(Guide.block("restore", "./refunds resume").replace("stripe", provider));
        }

        // A lookup that ends a review would otherwise race with the decision.
        installation.await(
                "the end of all lookups",
                () -> installation.count("refund_jobs WHERE provider = 'stripe' AND state IN ('ready', 'running')")
                        == 0);
        installation.await("the end of all refunds", () -> {
            // One at a time, because a decision can end other reviews.
            installation
                    .operators
                    .get("/reviews?limit=1")
                    .body()
                    .required("items")
                    .forEach(this::decide);
            return installation.count("refund_jobs WHERE closed_at IS NULL") == 0;
        });
    }

    private void decide(JsonNode review) {
        String id = review.required("payment_id").asString();
        String reason = review.required("reason").asString();
        String subject = installation.stack.caller().caller() + "/" + id;
        // The operator first looks for the refund in Adyen's Customer Area.
        List<String> paidAtAdyen = installation.adyen.refundIds(id);
        if (paidAtAdyen.isEmpty()) {
            assertThat(reason).isEqualTo("data_loss");
            resolve(review, "/reviews/" + subject, Map.of("resolution", "send_again"));
        } else if (reason.equals("report_unconfirmed")) {
            long outflow = Long.parseLong(
                    installation.query("SELECT id FROM outflows WHERE reference = '" + paidAtAdyen.getFirst() + "'"));
            // The list has the version of the case's refund, but this decision is about the payment.
            JsonNode payment =
                    installation.operators.get("/payments/" + subject).body();
            resolve(payment, "/payments/" + subject, Map.of("resolution", "confirm_outflow", "outflow", outflow));
        } else {
            resolve(
                    review,
                    "/reviews/" + subject,
                    Map.of("resolution", "confirm_succeeded", "provider_refund_id", paidAtAdyen.getFirst()));
        }
    }

    /** One operator proposes, and the other approves. If the facts change meanwhile, the review stays listed for another try. */
    private void resolve(JsonNode shown, String path, Map<String, Object> decision) {
        OperatorProbe operators = installation.operators;
        Map<String, Object> body = new HashMap<>(decision);
        body.putAll(Map.of("version", shown.required("version"), "evidence", "ticket 4711", "reason", "restore"));
        Response response = operators.post(
                installation.stack.operators().first(),
                path + "/resolutions",
                JsonMapper.shared().writeValueAsString(body));
        if (response.text("status").equals("awaiting_approval")) {
            response = operators.answer(response, operators.effectOf(response));
        }
        System.out.println("review at " + path + ": " + decision + ": " + response.body());
        if (!response.text("code").equals("review_changed")) {
            assertThat(response.text("status")).as("%s", response.body()).isEqualTo("applied");
        }
    }

    /** Also restarts the instance, which must not detect the same loss again. */
    private void assertRecovered(String scenario, Loss loss) throws IOException, InterruptedException {
        instance.stop();
        instance.start();
        installation.awaitSucceeded(installation.requestAtEachProvider(PARTIAL));

        assertThat(installation.recoveryCause()).isEmpty();
        installation.assertProviderCounts(scenario, loss.cancelled());
        assertThat(shell.run("./refunds verify")).contains("our records are consistent", "open cases: 0");
    }

    private void prepareBackups() throws IOException, InterruptedException {
        writeLogin("admin.cnf", MysqlNode.USER, servers.first.password());
        runAsAdministrator(Guide.block("restore", "CREATE USER").replace("…", BACKUP_PASSWORD));
        writeLogin("backup.cnf", "refunds_backup", BACKUP_PASSWORD);
    }

    private void writeLogin(String file, String user, String password) throws IOException {
        Files.writeString(
                shell.folder().resolve(file),
                Guide.block("restore", "[client]")
                        .replace("db.example", "127.0.0.1")
                        .replace("3306", "" + installation.primary().port())
                        .replace("refunds_backup", user)
                        .replace("…", password));
    }

    private void runAsAdministrator(String sql) throws IOException, InterruptedException {
        shell.run("mysql --defaults-file=admin.cnf <<'END'\n" + sql + "\nEND\n");
    }

    /** The copy of the binary log gets all commits so far, and then loses its connection. */
    private void disconnectOnceUpToDate(Process copying) throws InterruptedException {
        String[] end = installation
                .query("SELECT CONCAT(LOCAL->>'$.binary_log_file', ' ', LOCAL->>'$.binary_log_position')"
                        + " FROM performance_schema.log_status")
                .split(" ", -1);
        Path file = shell.folder().resolve("binlog").resolve(end[0]);
        installation.await("the copy of " + file, () -> file.toFile().length() >= Long.parseLong(end[1]));
        servers.first.executeSql("KILL "
                + installation.query("SELECT id FROM performance_schema.processlist WHERE user = 'refunds_backup'"));
        copying.waitFor();
    }

    private static List<TestRefund> concat(List<TestRefund> some, List<TestRefund> others) {
        return Stream.of(some, others).flatMap(Collection::stream).toList();
    }
}
