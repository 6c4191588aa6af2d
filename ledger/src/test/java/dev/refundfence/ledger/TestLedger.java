package dev.refundfence.ledger;

import dev.refundfence.ledger.book.Bookkeeper;
import dev.refundfence.ledger.book.LedgerAudit;
import dev.refundfence.ledger.book.LedgerTransactions;
import dev.refundfence.ledger.book.Wallets;
import dev.refundfence.ledger.book.WebhookEvents;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.springframework.context.ConfigurableApplicationContext;

/** A ledger that runs in this JVM on a real server and ports of its own. Tests share it, each as a caller of its own. */
public final class TestLedger implements Addressed, AutoCloseable {

    /** The secret of every test caller; only the name separates them. */
    public static final String SECRET = "the secret of all callers in tests";

    // More than any ledger has callers in tests. Spring's time to bind callers grows with the square of their number.
    private static final int CALLERS = 60;

    private static final AtomicLong UNCONFIGURED = new AtomicLong();

    private final AtomicLong callers = new AtomicLong();
    private final SchemaAccess schema;
    private final ConfigurableApplicationContext context;

    private TestLedger(SchemaAccess schema, ConfigurableApplicationContext context) {
        this.schema = schema;
        this.context = context;
    }

    /** The shared ledger on the default server (real MySQL if available). */
    public static TestLedger shared() {
        return Shared.RUNNING;
    }

    public static TestLedger start(SchemaAccess schema, String... settings) {
        // Given twice, a setting would become a list.
        List<String> all = new ArrayList<>(List.of(settings));
        callers(all);
        settings(schema).stream()
                .filter(usual -> all.stream().noneMatch(given -> given.startsWith(usual.replaceFirst("=.*", "="))))
                .forEach(all::add);
        return new TestLedger(schema, LedgerApplication.start(all.toArray(String[]::new)));
    }

    private static void callers(List<String> settings) {
        if (settings.stream().noneMatch(setting -> setting.startsWith("--ledger.callers"))) {
            IntStream.rangeClosed(1, CALLERS)
                    .mapToObj(i -> "--ledger.callers.caller-" + i + ".secrets=" + SECRET)
                    .forEach(settings::add);
        }
    }

    /** Signs as that caller. */
    public static Signer signer(String caller) {
        return new Signer(caller, SigningSecret.of(SECRET));
    }

    /** The settings for a ledger on this schema, without the second web server for management. */
    static List<String> settings(SchemaAccess schema) {
        return List.of(
                "--LEDGER_DB_URL=" + schema.url(),
                "--LEDGER_DB_USER=" + schema.migrationUser(),
                "--LEDGER_DB_PASSWORD=" + schema.migrationPassword(),
                "--ledger.accepted-risks=lost-commits",
                "--server.port=0",
                "--management.server.port=-1",
                "--logging.level.root=warn");
    }

    /** A caller of this ledger that no other test uses. */
    public String freshCaller() {
        long number = callers.incrementAndGet();
        if (number > CALLERS) {
            throw new IllegalStateException("all callers are in use: raise TestLedger.CALLERS");
        }
        return "caller-" + number;
    }

    /** A caller name that no other test uses, for tests that need no HTTP. */
    public static String unconfiguredCaller() {
        return "unconfigured-" + UNCONFIGURED.incrementAndGet();
    }

    public Bookkeeper book() {
        return context.getBean(Bookkeeper.class);
    }

    /** The beans of a type, for checking the wiring. */
    public <T> Collection<T> beans(Class<T> type) {
        return context.getBeansOfType(type).values();
    }

    public LedgerTransactions transactions() {
        return context.getBean(LedgerTransactions.class);
    }

    public Wallets wallets() {
        return context.getBean(Wallets.class);
    }

    public WebhookEvents events() {
        return context.getBean(WebhookEvents.class);
    }

    public LedgerAudit audit() {
        return context.getBean(LedgerAudit.class);
    }

    @Override
    public URI at(String path) {
        return URI.create("http://127.0.0.1:" + port("local.server.port") + path);
    }

    URI managementAt(String path) {
        return URI.create("http://127.0.0.1:" + port("local.management.port") + path);
    }

    public String setting(String key) {
        return context.getEnvironment().getRequiredProperty(key);
    }

    private int port(String name) {
        return Integer.parseInt(setting(name));
    }

    /** A separate session at READ COMMITTED without autocommit, for holding locks and inspecting rows. */
    public Connection session() throws SQLException {
        Connection connection =
                DriverManager.getConnection(schema.url(), schema.migrationUser(), schema.migrationPassword());
        connection.setAutoCommit(false);
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        return connection;
    }

    @Override
    public void close() {
        context.close();
    }

    private static final class Shared {
        static final TestLedger RUNNING = start(
                DatabaseServer.shared().freshSchema(), "--spring.profiles.active=test", "--management.server.port=0");
    }
}
