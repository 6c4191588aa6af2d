package dev.refundfence.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.fence.RefundHistory;
import dev.refundfence.engine.fence.rules.CallResult;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.Folders;
import dev.refundfence.sql.SeenNonces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the statements that one refund sends to the server, from acceptance to booking. */
@Tag("service")
class CostTest {
    /** The statement of {@link RefundHistory}, which the page calls "history". */
    private static final String HISTORY =
            "heartbeats, refund_attempts, refund_jobs, outflows, payments, provider_controls, database_identity,"
                    + " closed_webhook_gaps, batches, provider_observations, observation_matches, unread_evidence";

    private static final Path PAGE = Folders.home().resolve("docs/reference/sql.md");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| ([a-z-]+) \\| `(.+)` \\|");

    static StoreFixture store;
    static MysqlLine line;
    static StoreFixture far;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
        line = new MysqlLine(store.server.hostAndPort());
        far = store.over(line);
        // As every start does. Only a process that has checked keeps witnesses, and looks for them.
        far.watch().check();
    }

    @AfterAll
    static void close() {
        far.close();
        line.close();
        store.close();
    }

    @Test
    void one_refund_sends_the_documented_statements_to_the_server_and_the_driver_adds_none() throws IOException {
        assumeFalse(DatabaseServer.shared().isMariaDb(), "MariaDB has no server identity");
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        List<String> said = new ArrayList<>(saidBy(
                "accept",
                () -> far.acceptances.tryToAccept(
                        request, sql -> SeenNonces.insert(sql, "shop", "/v1/refunds", "" + UUID.randomUUID()))));
        long job = store.rows.jobId(request.key());
        UUID claimId = UUID.randomUUID();
        said.addAll(saidBy("claim", () -> far.claims.claim(request.key(), claimId, null)));
        Fence fence = new Fence(job, new Attempt(1), claimId);
        said.addAll(saidBy("begin-call", () -> far.begin(fence, NextAction.SEND)));
        CallResult result = store.callResult(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        said.addAll(saidBy("call-result", () -> far.calls.store(result)));
        said.addAll(saidBy("complete", () -> far.writes.write(fence)));

        String page = Files.readString(PAGE);
        List<String> documented = ROW.matcher(page.substring(page.indexOf("## What one refund costs")))
                .results()
                .flatMap(CostTest::statements)
                .toList();
        assertThat(said).isEqualTo(documented).hasSizeLessThanOrEqualTo(26);
        assertThat(said).filteredOn(statement -> statement.endsWith("COMMIT")).hasSize(5);
        assertThat(page).contains(said.size() + " round trips");
        assertThat(store.rows.job(fence.jobId()).getState()).isEqualTo("succeeded");
    }

    private static Stream<String> statements(MatchResult row) {
        return Stream.of(row.group(2).split("`; `", -1)).map(statement -> row.group(1) + ": " + statement);
    }

    private static List<String> saidBy(String step, Runnable call) {
        line.forget();
        call.run();
        return line.said().stream()
                .map(statement ->
                        step + ": " + Spoken.name(statement).orElse(statement).replace(HISTORY, "history"))
                .toList();
    }

    @Test
    void rate_limit_costs_the_claim_of_an_admitted_refund_no_further_statement() {
        long job = store.accepted();
        Admissions admissions = StoreFixture.admissions(far.transactions, new PermitBalances());
        admissions.admitDueWork();

        assertThat(saidBy("claim", () -> far.claims.claim(store.rows.key(job), UUID.randomUUID(), admissions)))
                .hasSize(6);
        assertThat(store.rows.job(job).getState()).isEqualTo("running");
    }
}
