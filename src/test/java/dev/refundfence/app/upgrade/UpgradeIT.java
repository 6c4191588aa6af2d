package dev.refundfence.app.upgrade;

import static dev.refundfence.app.cli.Commands.refunds;
import static dev.refundfence.app.upgrade.RecordedProviders.ACTIVE;
import static dev.refundfence.app.upgrade.RecordedProviders.PAUSED;
import static dev.refundfence.app.upgrade.Users.ok;
import static dev.refundfence.services.Waits.await;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.InJvmApplication;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.upgrade.Users.Request;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackOperators.Operator;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import tools.jackson.databind.JsonNode;

/** Upgrades a database that each release has written, and finishes its refunds. The providers' own records say what was paid. */
@Tag("service")
@Tag("slow")
class UpgradeIT {

    private static Stack stack;
    private static JdbcClient administrator;
    private static List<String> newSchema;

    private final Users users = new Users(stack);
    private final OperatorProbe operators = users.operators();

    @BeforeAll
    static void install() throws SQLException {
        stack = Stack.startWithoutApplication(
                Progress.printingTo(System.out),
                StackPlan.temporary(Folders.createTemporary("refunds-upgrade")).withoutLedger(),
                DatabaseStartup::migrate);
        administrator = JdbcClient.create(
                new SingleConnectionDataSource(stack.database().connectAsAdministrator(), true));
        administrator.sql("USE refunds").update();
        newSchema = Snapshots.schema(administrator);
    }

    @AfterAll
    static void stop() {
        if (stack != null) {
            stack.close();
        }
    }

    @ParameterizedTest
    @MethodSource("dev.refundfence.app.upgrade.Dump#all")
    void upgrade_loses_nothing_and_pays_open_refunds_once(Dump dump) throws IOException, SQLException {
        emptyDatabaseAndTemporal();
        dump.loadInto(stack.applicationSchema());
        String kept = dump.needsConversion() ? Snapshots.COMMON_FACTS : Snapshots.everyColumn(administrator);
        List<String> records = Snapshots.records(administrator, kept);
        List<String> undelivered = column("SELECT event_id FROM outbox_events WHERE delivered_at IS NULL");
        List<String> delivered = column("SELECT event_id FROM outbox_events WHERE delivered_at IS NOT NULL");

        run("migrate");

        run("verify");
        List<String> schema = Snapshots.schema(administrator);
        assertThat(without(newSchema, schema)).as("missing from the schema").isEmpty();
        assertThat(without(schema, newSchema)).as("left over in the schema").isEmpty();
        assertThat(without(records, Snapshots.records(administrator, kept)))
                .as("lost or changed")
                .isEmpty();

        assertThat(column("""
                SELECT CONCAT_WS(' ', m.type, m.amount_minor, ABS(TIMESTAMPDIFF(MICROSECOND, t.at, m.recorded_at)) < 100000)
                FROM money_movements m
                JOIN refund_transitions t ON t.job_id = m.job_id AND t.to_state = IF(m.amount_minor > 0, 'succeeded', 'returned')
                WHERE m.payment_id = 'returned' ORDER BY m.id"""))
                .as("a returned refund's movements, at the times of its history")
                .containsExactly("paid 3000 1", "returned -3000 1");

        try (var providers = new RecordedProviders();
                Receiver events = Receiver.open()) {
            Files.readAllLines(dump.providerSteps()).forEach(providers::apply);
            Map<String, String> variables = new HashMap<>(stack.applicationVariables());
            variables.putAll(providers.environment());
            variables.putAll(Users.environment(events));
            try (var _ = InJvmApplication.start(variables)) {
                providers.sendWebhooksTo(stack.applicationUrl());
                finishRefunds(dump, providers);
                await().until(() -> column("SELECT event_id FROM outbox_events WHERE delivered_at IS NULL")
                        .isEmpty());
            }
            assertThat(events.ids()).containsAll(undelivered).doesNotContainAnyElementsOf(delivered);
            events.arrivals.forEach(event -> assertUsesCurrentWords(event.json()));
        }
        run("verify");
    }

    private void finishRefunds(Dump dump, RecordedProviders providers) throws IOException {
        List<Story> stories = Story.of(dump);
        Function<Story, Object> status = story -> users.status(story.name());
        Function<Story, Object> paid = story -> providers.paid(story.paymentAtProvider());
        List<Story> waiting = stories.stream().filter(Story::waitsForPerson).toList();
        Map<String, Object> paidWhileWaiting = byName(waiting, paid);
        System.out.println(dump + ", paid before the upgrade: " + byName(stories, paid));

        // The dump comes from another server, so nothing is sent yet.
        assertThat(operators.get("/recovery").text("cause")).isEqualTo("server_changed");
        stories.forEach(
                story -> assertThat(users.status(story.name())).as(story.name()).matches(story.afterMigrate()));
        DeskClient desk = logIn(stack.operators().second());
        new Pages(users, desk, administrator).readAll();

        ok(operators.post(
                stack.operators().second(), "/recovery/end", "{\"outcome\":\"nothing_lost\",\"reason\":\"upgraded\"}"));
        repeat(dump.readRequests());
        operators.resume(PAUSED);
        stories.stream()
                .filter(story -> !story.waitsForPerson())
                .forEach(story -> users.awaitStatus(story.name(), story.atEnd()));
        assertThat(byName(waiting, paid)).isEqualTo(paidWhileWaiting);

        waiting.forEach(story -> act(story, providers, desk));
        stories.forEach(story -> users.awaitStatus(story.name(), story.atEnd()));
        users.awaitBatch(batchId("paused"), "finished");
        users.awaitBatch(batchId("unapproved"), "finished");

        assertThat(column("SELECT operation_key FROM refund_jobs WHERE closed_at IS NULL"))
                .isEmpty();
        assertThat(byName(stories, status)).isEqualTo(byName(stories, Story::atEnd));
        assertThat(byName(stories, paid)).isEqualTo(byName(stories, Story::paidAtEnd));
        assertThat(column("SELECT CONCAT(payment_id, ' ', reason) FROM cases WHERE NOT accepted"))
                .containsExactly("open_case paid_twice");
        assertThat(column("SELECT operation_key FROM conflicting_requests WHERE closed_at IS NULL"))
                .isEqualTo(stories.stream()
                        .map(Story::name)
                        .filter("reused_key"::equals)
                        .toList());
        System.out.println(dump + ", paid in the end: " + byName(stories, paid));
    }

    /** Does what the refund waits for. */
    private void act(Story story, RecordedProviders providers, DeskClient desk) {
        String name = story.name();
        switch (story.action()) {
            case "approve" -> users.approve("/refunds/shop/" + name);
            case "confirm_succeeded" ->
                users.decide(
                        name,
                        story.action(),
                        ",\"provider_refund_id\":\"%s\",\"moved_minor\":3001,\"moved_currency\":\"EUR\""
                                .formatted(providers.refundId(story.paymentAtProvider())));
            case "end_dispute" ->
                ok(users.send(new Request("POST", "/v1/payments/" + name + "/dispute", "", "{\"disputed\":false}")));
            case "provider_pays" ->
                providers.apply(ACTIVE + " change-refunds-to " + story.paymentAtProvider() + " succeeded");
            case "approve_batch" ->
                desk.open("/desk/batch?id=" + batchId("unapproved")).send("/desk/batch/approve");
            case "resume_batch" ->
                ok(users.send(new Request("POST", "/v1/batches/" + batchId("paused") + "/resume", "", "")));
            default -> users.decide(name, story.action(), "");
        }
    }

    /** A repeated request finds what the first one stored. Only the request that the shop had cancelled beforehand may be new. */
    private void repeat(List<Request> requests) {
        for (Request request : requests) {
            Response response = users.send(request);
            if (request.path().startsWith("/v1/batches")) {
                assertUploadPaysNothingAgain(ok(response));
                continue;
            }
            String status = request.key().isEmpty() ? "" : users.status(request.key());
            String expected = switch (status) {
                case "failed:exceeds_refundable", "failed:balance_changed" -> status.replace("failed:", "422 ");
                case "cancelled" -> "20[01] cancelled";
                default -> "200 .*";
            };
            assertThat(response.brief()).as("%s: %s", request, response.body()).matches(expected);
        }
    }

    /** A file finds its batch while that is open. After that it gets a new preview, which must know the lines that were paid. */
    private void assertUploadPaysNothingAgain(Response upload) {
        String name = upload.text("name");
        if (name.equals("paused") || name.equals("unapproved")) {
            assertThat(upload.text("id")).isEqualTo(batchId(name));
        } else {
            assertThat(users.awaitBatch(upload.text("id"), "checked")
                            .body()
                            .at("/preview/verdicts/known")
                            .asInt(0))
                    .isEqualTo(name.equals("finished") ? 1 : 0);
        }
    }

    private static void assertUsesCurrentWords(JsonNode event) {
        assertThat(event.required("type").asString()).matches("(refund|batch)\\..*|external\\.(recorded|reversed)");
        event.at("/data/review_reason")
                .asStringOpt()
                .filter(reason -> !reason.isEmpty())
                .ifPresent(reason -> assertThat(ReviewReason.values())
                        .extracting(ReviewReason::word)
                        .contains(reason));
    }

    /** An upgrade may move to a new namespace, so no release's workflows are kept. */
    private static void emptyDatabaseAndTemporal() {
        SchemaAccess schema = stack.applicationSchema();
        List.of(
                        "REVOKE ALL PRIVILEGES, GRANT OPTION FROM " + schema.user(),
                        "DROP DATABASE refunds",
                        "CREATE DATABASE refunds CHARACTER SET utf8mb4 COLLATE utf8mb4_bin",
                        "USE refunds")
                .forEach(statement -> administrator.sql(statement).update());
        stack.temporal().kill();
        stack.temporal().restart();
    }

    private static void run(String command) {
        SchemaAccess schema = stack.applicationSchema();
        assertThat(refunds(
                        command,
                        "--refunds.db.url=" + schema.url(),
                        "--refunds.db.user=" + schema.user(),
                        "--refunds.db.password=" + schema.password(),
                        "--refunds.db.migration-user=" + schema.migrationUser(),
                        "--refunds.db.migration-password=" + schema.migrationPassword()))
                .endsWith("exit 0");
    }

    private static DeskClient logIn(Operator operator) {
        return DeskClient.of(stack, operator);
    }

    private static String batchId(String name) {
        return column("SELECT MIN(id) FROM batches WHERE name = '" + name + "'").getFirst();
    }

    private static List<String> column(String query) {
        return administrator.sql(query).query(String.class).list();
    }

    private static List<String> without(List<String> lines, List<String> others) {
        return lines.stream().filter(line -> !others.contains(line)).toList();
    }

    private static Map<String, Object> byName(List<Story> stories, Function<Story, ?> value) {
        return stories.stream().collect(toMap(Story::name, value));
    }
}
