package dev.refundfence.store;

import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.rules.CallResult;
import dev.refundfence.schema.DefaultSchema;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.store.database.DatabaseChecks;
import dev.refundfence.store.database.DatabaseLogin;
import dev.refundfence.store.database.Databases;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.OrphanMatcher;
import dev.refundfence.store.job.Admissions;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.job.LowBalances;
import dev.refundfence.store.job.PermitBalances;
import dev.refundfence.store.operations.BacklogCounts;
import dev.refundfence.store.outbox.Outbox;
import dev.refundfence.store.query.RefundQueries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What one refund costs does not grow with the number of refunds that the database has seen. */
@Tag("service")
@Tag("slow")
class ScaleTest {
    /** Far fewer than all, and more than one refund has rows. */
    private static final long FEW = 100;

    private static final Pattern QUESTION = Pattern.compile("(?i)^(SELECT|UPDATE|DELETE|INSERT)\\b.*", Pattern.DOTALL);
    private static final List<String> NUMBERS = List.of("id", "job_id", "observation_id");
    private static final List<String> NAMES = List.of(
            "payment_id",
            "provider_payment_id",
            "operation_key",
            "provider_key",
            "provider_refund_id",
            "dedup_key",
            "reference");
    private static final List<String> RANDOMS = List.of("claim_id", "event_id");

    static StoreFixture store;
    static MysqlLine line;
    static StoreFixture far;

    @BeforeAll
    static void fill() {
        store = StoreFixture.on(DatabaseServer.shared());
        new DatabaseChecks(store.transactions, store.login()).run();
        Fence fence = store.sending();
        store.answered(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        store.writes.write(fence);
        DatabaseLogin owner =
                new DatabaseLogin(store.access.url(), store.access.migrationUser(), store.access.migrationPassword());
        try (HikariDataSource pool = Databases.pool(owner, "many", 1)) {
            Rows rows = new Rows(new Transactions(pool));
            for (Table<?> table : DefaultSchema.DEFAULT_SCHEMA.getTables()) {
                if (table.field("job_id") != null
                        || List.of("payments", "refund_jobs").contains(table.getName())) {
                    rows.execute(copies(table));
                    rows.execute("ANALYZE TABLE " + table.getName());
                }
            }
        }
        line = new MysqlLine(store.server.where());
        far = store.over(line);
    }

    @AfterAll
    static void close() {
        far.close();
        line.close();
        store.close();
    }

    /** One row again and again, as if of other refunds. */
    private static String copies(Table<?> table) {
        String columns = given(table).map(Field::getName).collect(Collectors.joining(", "));
        String values = given(table).map(ScaleTest::another).collect(Collectors.joining(", "));
        return "INSERT INTO " + table.getName() + " (" + columns
                + ") WITH RECURSIVE numbers AS (SELECT 1 AS n UNION ALL"
                + " SELECT n + 1 FROM numbers WHERE n < 1000) SELECT " + values + " FROM (SELECT * FROM "
                + table.getName() + " LIMIT 1) one JOIN numbers JOIN (SELECT 0 AS k UNION SELECT 1) twice";
    }

    /** Without what the database computes. */
    private static Stream<Field<?>> given(Table<?> table) {
        return table.fieldStream().filter(field -> !field.getName().equals(REFUND_JOBS.DUE_AT.getName()));
    }

    private static String another(Field<?> field) {
        String name = field.getName();
        if (NUMBERS.contains(name)) {
            return name + " + 1000 * (k + 1) + n";
        }
        if (NAMES.contains(name)) {
            return "CONCAT(" + name + ", '-', k, '-', n)";
        }
        return RANDOMS.contains(name) ? "IF(" + name + " IS NULL, NULL, UUID())" : name;
    }

    @Test
    void no_statement_reads_more_because_there_are_thousands_of_other_refunds() {
        assertThat(store.rows.job(1_500).getState()).as("there are others").isEqualTo("succeeded");
        line.forget();
        oneRefund();
        new Holds(far.transactions).liftLeftOver(50);
        new LowBalances(far.transactions).releaseToppedUp(50);
        new OrphanMatcher(far.transactions).matchNext(50);
        new RefundQueries(far.transactions).inReview(0, 50);
        new BacklogCounts(far.transactions).read();
        new Outbox(far.transactions).take(StoreFixture.SHOP, 50, Duration.ofSeconds(30));
        List<String> asked = line.said().stream()
                .filter(QUESTION.asMatchPredicate())
                .distinct()
                .toList();
        assertThat(asked).hasSizeGreaterThan(30);
        assertThat(asked.stream().flatMap(statement -> longWays(statement).stream()))
                .isEmpty();
    }

    private static void oneRefund() {
        RefundRequest request = StoreFixture.request(store.payment(), 1_500);
        far.acceptances.accept(request);
        long job = store.rows.jobId(request.key());
        UUID claimId = UUID.randomUUID();
        Admissions admissions = StoreFixture.admissions(far.transactions, new PermitBalances());
        admissions.admitDueWork();
        far.claims.claim(request.key(), claimId, admissions);
        Fence fence = new Fence(job, new Attempt(1), claimId);
        far.begin(fence, NextAction.SEND);
        CallResult receipt = store.callResult(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        far.calls.store(receipt);
        far.evidenceArrived(job, ProviderEvent.CHANGED, false);
        new RefundQueries(far.transactions).details(request.key());
        far.writes.write(fence);
    }

    /** MySQL 9.6 estimates a range without regard to LIMIT, so such a query is run and its reads are counted. */
    private static boolean stopsAtItsLimit(String statement) {
        if (!statement.matches("(?is)select .* limit .*")) {
            return false;
        }
        long before = far.rows.rowsRead();
        far.transactions.read(sql -> sql.fetch(statement));
        return far.rows.rowsRead() - before <= FEW;
    }

    private static List<String> longWays(String statement) {
        List<String> ways = new ArrayList<>();
        for (Record step : store.transactions.read(sql -> sql.fetch("EXPLAIN FORMAT=TRADITIONAL " + statement))) {
            Long rows = step.get("rows", Long.class);
            if (rows != null && rows > FEW && !stopsAtItsLimit(statement)) {
                ways.add("%d rows of %s (%s) for %s".formatted(rows, step.get("table"), step.get("type"), statement));
            }
        }
        return ways;
    }
}
