package dev.refundfence.app.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.shop.AskForAll;
import com.example.shop.Refunds;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.provider.ledger.LedgerContract;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.store.database.DatabaseLogin;
import dev.refundfence.store.database.Databases;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.intake.Cancellations;
import dev.refundfence.store.intake.RefundIntake;
import dev.refundfence.workflow.contract.RefundClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's example order service, with its own database, is interrupted at critical points and restarted. */
@Tag("service")
@Tag("shared-stack")
class OrderServiceIT {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    private static Path folder;

    private static Stack stack;
    private static Shop shop;
    private static SchemaAccess own;

    @BeforeAll
    static void start() throws Exception {
        stack = SharedStack.STACK;
        shop = Shop.at(stack, stack.client().scope());
        own = stack.database().createSchema("web_shop");
        try (Connection database = database();
                Statement statement = database.createStatement()) {
            statement.execute(table());
        }
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @Test
    void a_refund_that_was_decided_right_before_a_crash_is_asked_for_by_the_next_start() throws Exception {
        shop.capture("sale-decided", 1500, "TWD");
        decide("decided", "sale-decided", 600);

        askForAll();

        assertThat(outcome("decided")).isEqualTo("accepted, succeeded");
        assertThat(shop.movedAtLedger("sale-decided")).containsExactly(600L);
    }

    @Test
    void a_refund_whose_answer_could_not_be_noted_is_asked_for_again_and_moves_money_once() throws Exception {
        shop.capture("sale-unnoted", 1500, "TWD");
        decide("unnoted", "sale-unnoted", 600);
        try (Connection other = database();
                Statement lock = other.createStatement()) {
            other.setAutoCommit(false);
            lock.execute("SELECT * FROM refund_decisions WHERE operation_key = 'return-unnoted' FOR UPDATE");
            assertThatThrownBy(OrderServiceIT::askForAll).isInstanceOf(SQLException.class);
            other.rollback();
        }
        assertThat(outcome("unnoted")).isEqualTo("null, succeeded");

        askForAll();

        assertThat(outcome("unnoted")).isEqualTo("accepted, succeeded");
        assertThat(shop.movedAtLedger("sale-unnoted")).containsExactly(600L);
    }

    @Test
    @Tag("long")
    @Tag("crashes")
    void a_service_that_is_killed_half_way_and_started_again_pays_everybody_once() throws Exception {
        List<String> returns = IntStream.range(0, 12).mapToObj(n -> "many-" + n).toList();
        for (String each : returns) {
            shop.capture("sale-" + each, 1500, "TWD");
            decide(each, "sale-" + each, 600);
        }

        Process first = start(folder.resolve("first.log"));
        while (shop.storedRefunds("return-many") < 4) {
            assertThat(first.isAlive()).as("still asking").isTrue();
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
        first.destroyForcibly().waitFor();
        assertThat(start(folder.resolve("second.log")).waitFor()).isZero();

        for (String each : returns) {
            assertThat(outcome(each)).isEqualTo("accepted, succeeded");
            assertThat(shop.movedAtLedger("sale-" + each)).containsExactly(600L);
        }
    }

    @Test
    void more_than_is_left_is_noted_as_refused() throws Exception {
        shop.capture("sale-too-much", 1500, "TWD");
        decide("over", "sale-too-much", 1501);

        askForAll();

        assertThat(outcome("over")).isEqualTo("exceeds_refundable, failed");
        assertThat(shop.movedAtLedger("sale-too-much")).isEmpty();
    }

    @Test
    void a_refund_of_a_payment_that_is_registered_late_is_asked_for_until_then() throws Exception {
        decide("early", "sale-early", 600);
        askForAll();
        shop.capture("sale-early", 1500, "TWD");

        askForAll();

        assertThat(outcome("early")).isEqualTo("accepted, succeeded");
        assertThat(shop.movedAtLedger("sale-early")).containsExactly(600L);
    }

    @Test
    void a_key_whose_refund_was_cancelled_meanwhile_is_not_noted_as_accepted() throws Exception {
        shop.capture("sale-withdrawn", 1500, "TWD");
        decide("withdrawn", "sale-withdrawn", 600);
        SchemaAccess access = stack.applicationSchema();
        try (var pool = Databases.pool(new DatabaseLogin(access.url(), access.user(), access.password()), "ann", 1)) {
            var request = new RefundRequest(
                    new RefundKey(new Scope("shop"), new OperationKey("return-withdrawn")),
                    "sale-withdrawn",
                    new Money(600, "TWD"),
                    RefundRequest.Extras.NONE);
            new RefundIntake(new Transactions(pool), provider -> LedgerContract.USUAL).accept(request, "ann");
            new Cancellations(new Transactions(pool)).cancel(request.key());
        }

        askForAll();

        assertThat(outcome("withdrawn")).isEqualTo("cancelled, cancelled");
    }

    @Test
    void a_wrong_secret_ends_the_pass_with_its_cause_and_loses_no_refund() throws Exception {
        shop.capture("sale-unsigned", 1500, "TWD");
        decide("unsigned", "sale-unsigned", 600);
        try (Connection database = database()) {
            RefundClient mistaken = new RefundClient(shop.temporal, SharedStack.SECRET + "nobody");
            assertThatThrownBy(() -> Refunds.askForAll(database, mistaken))
                    .hasMessageContainingAll("return-unsigned", "signature");
        }

        askForAll();

        assertThat(outcome("unsigned")).isEqualTo("accepted, succeeded");
    }

    private static void decide(String returnId, String paymentId, long amountMinor) throws SQLException {
        try (Connection transaction = database()) {
            transaction.setAutoCommit(false);
            Refunds.decide(transaction, returnId, paymentId, amountMinor);
            transaction.commit();
        }
    }

    private static void askForAll() throws SQLException {
        try (Connection database = database()) {
            Refunds.askForAll(database, shop.refunds());
        }
    }

    /** One pass in a process of its own. */
    private static Process start(Path log) throws IOException {
        ProcessBuilder pass = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                AskForAll.class.getName());
        pass.environment()
                .putAll(Map.of(
                        "SHOP_DB_URL",
                        own.url(),
                        "SHOP_DB_USER",
                        own.migrationUser(),
                        "SHOP_DB_PASSWORD",
                        own.migrationPassword(),
                        "REFUNDS_SECRET",
                        stack.client().secret(),
                        "TEMPORAL_ADDRESS",
                        stack.temporal().address()));
        return pass.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    /** The response that the shop recorded, and the refund's final state. */
    private static String outcome(String returnId) throws SQLException, TimeoutException {
        String key = "return-" + returnId;
        String state =
                shop.refunds().await(stack.client().scope(), key, PATIENCE).state();
        try (Connection database = database();
                Statement question = database.createStatement();
                var rows = question.executeQuery(
                        "SELECT answer FROM refund_decisions WHERE operation_key = '" + key + "'")) {
            rows.next();
            return rows.getString(1) + ", " + state;
        }
    }

    private static Connection database() throws SQLException {
        Connection database = DriverManager.getConnection(own.url(), own.migrationUser(), own.migrationPassword());
        try (Statement patience = database.createStatement()) {
            patience.execute("SET SESSION innodb_lock_wait_timeout = 1");
        }
        return database;
    }

    private static String table() throws IOException {
        try (InputStream sql = Refunds.class.getResourceAsStream("refund_decisions.sql")) {
            return new String(sql.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
