package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.BatchFixture;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.db.RollingScan;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.report.PersonalDataEraser;
import dev.refundfence.engine.report.PersonalDataEraser.ErasureResult;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.review.Approver;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.schema.DefaultSchema;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests write a name into every text that a caller, a provider or an operator supplies, and then search all columns for it. */
@Tag("service")
@Tag("slow")
class PersonalDataEraserTest {
    private static final String NAME = "Jane Doe";
    private static final Set<String> OF_A_PAYMENT = Set.of(
            "batch_lines.request",
            "operator_actions.evidence",
            "operator_actions.reason",
            "provider_observations.payload",
            "provider_observations.reason",
            "refund_jobs.metadata",
            "refund_jobs.reason",
            "refund_jobs.sent_request",
            "refund_transitions.reason",
            "review_resolutions.evidence",
            "review_resolutions.reason");

    @AutoClose
    private final BatchFixture batches = new BatchFixture();

    private final StoreFixture store = batches.store;
    private final ReviewFixture desk = new ReviewFixture(store);

    /** With no retention period, so that every row has expired. */
    private final PersonalDataEraser content =
            store.engineWith(settings -> settings.retention(Duration.ZERO)).personalDataEraser;

    @Test
    void erases_customer_name_from_every_table_and_leaves_other_data_unchanged() {
        List<String> payments = closedPaymentsWithTheName();
        Map<String, List<Object>> before = columns();
        assertThat(columnsWithTheName()).isEqualTo(OF_A_PAYMENT);

        payments.forEach(payment -> assertThat(erase(payment)).isInstanceOf(ErasureResult.Erased.class));

        assertThat(columnsWithTheName()).isEmpty();
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
        Map<String, List<Object>> after = columns();
        assertThat(before.keySet())
                .filteredOn(column -> !OF_A_PAYMENT.contains(column)
                        && !column.matches(".*content_since|metadata_index.*|batch_lines.cells|heartbeats.*"))
                .allSatisfy(column -> assertThat(after.get(column)).as(column).containsAll(before.get(column)));
    }

    @Test
    void erasure_affects_only_the_requested_payment_and_is_audited() {
        ValidRefundRequest erased = paid();
        ValidRefundRequest other = paid();

        assertThat(erase(erased.paymentId())).isEqualTo(new ErasureResult.Erased(2));
        assertThat(erase(erased.paymentId())).isEqualTo(new ErasureResult.Erased(0));
        assertThat(erase("no-such-payment")).isEqualTo(new ErasureResult.UnknownPayment());

        assertThat(store.rows.job(store.rows.jobId(other.key())).getReason()).isEqualTo(NAME);
        assertThat(store.engine.auditLog.page(new AuditLog.Filter(null, "erase_payment", null, null, null), null, 10))
                .extracting(entry -> entry.operator() + " " + entry.paymentId() + " " + entry.reason())
                .hasSize(2)
                .containsOnly("bob " + erased.paymentId() + " ticket 4711");
    }

    @Test
    void expired_personal_data_is_erased_even_if_it_belongs_to_no_payment() {
        closedPaymentsWithTheName();
        store.engine.reviews.dismissOrphans(List.of(observation("NULL")), "ann", NAME);
        batches.batches.cancel(batches.checked(ANN, List.of(line("cancelled", "no-such-payment"))), ANN, NAME);
        batches.runWithoutSends();
        store.rows.execute(
                "INSERT INTO settlement_explanations (provider, provider_account, provider_refund_id, difference,"
                        + " digest, explained_by, reason, at) VALUES ('ledger', 'default', 're_1', 'unknown', '', 'ann', '"
                        + NAME + "', UTC_TIMESTAMP(6))");

        assertThat(store.engineWith(settings -> settings.retention(Duration.ofDays(1)))
                        .personalDataEraser
                        .eraseNextExpired())
                .isZero();
        assertThat(columnsWithTheName()).contains("batches.note", "settlement_explanations.reason");

        assertThat(content.eraseNextExpired()).isPositive();
        assertThat(columnsWithTheName()).isEmpty();
        assertThat(content.eraseNextExpired()).isZero();
    }

    @Test
    void search_does_not_find_erased_or_expired_metadata() {
        ValidRefundRequest erased = paid();
        ValidRefundRequest other = paid();
        assertThat(keysFoundByName()).hasSize(2);

        erase(erased.paymentId());
        assertThat(keysFoundByName()).containsExactly(other.key().operationKey().value());

        content.eraseNextExpired();
        assertThat(keysFoundByName()).isEmpty();
        assertThat(columns().getOrDefault("metadata_index.entry_hash", List.of()))
                .isEmpty();
    }

    private List<String> keysFoundByName() {
        var byName = new RefundFilter(NAME, Set.of(), null, null, null, null, null, RefundFilter.Ids.ANY);
        return store
                .engineWith(settings -> settings.searchableMetadata(List.of("customer")))
                .refundSearch
                .page(Scope.ALL, byName, null, 10)
                .items()
                .stream()
                .map(found -> found.refund().operationKey())
                .toList();
    }

    @Test
    void open_refund_prevents_erasure() {
        ValidRefundRequest first = paid();
        Fence open = sending(request(first.paymentId(), 700));

        assertIsKept(first.paymentId());

        // Not even a direct call of the procedure erases an open refund.
        store.rows.execute("CALL erase_refund_jobs(" + open.jobId() + ")");
        assertThat(store.rows.job(open.jobId()).getSentRequest()).isEqualTo("reason=" + NAME);
    }

    @Test
    void refund_that_bounced_prevents_erasure_until_an_operator_handles_it() {
        ValidRefundRequest refund = paid();
        long job = store.returned(store.rows.jobId(refund.key()));

        assertIsKept(refund.paymentId());

        store.engine.workList.markHandled(Scope.ALL, List.of(job), "ann", NAME);
        content.eraseNextExpired();
        assertThat(columnsWithTheName()).isEmpty();
    }

    @Test
    void open_dispute_prevents_erasure() {
        String payment = paid().paymentId();
        desk.dispute(payment, Dispute.Status.OPEN);

        assertIsKept(payment);
    }

    @Test
    void unresolved_alert_on_payment_prevents_erasure() {
        String payment = paid().paymentId();
        desk.outside(payment, 10_000, true);
        assertThat(store.rows.openCases(payment)).isNotEmpty();

        assertIsKept(payment);
    }

    @Test
    void operator_decision_awaiting_approval_prevents_erasure() {
        String payment = paid().paymentId();
        desk.waiting(desk.proposal(
                payment, Resolution.RECORD_TRANSFER, new Proposal.Details(null, 700L, null, null, null, null)));

        assertIsKept(payment);
    }

    @Test
    void batch_row_is_not_erased_until_its_refund_is_created() {
        String payment = store.payment();
        long batch = batches.approved(List.of(line("k-1", payment)));

        assertIsKept(payment);

        batches.runAndSend();
        assertThat(erase(payment)).isInstanceOf(ErasureResult.Erased.class);
        assertThat(batches.payouts("k-1")).isOne();
        assertThat(batches.lines(batch).getFirst().cells()).containsExactly("k-1");
    }

    @Test
    void erases_personal_data_from_duplicate_and_mistyped_batch_rows() {
        String payment = store.payment();
        batches.batches.cancel(batches.checked(ANN, List.of(line("k-1", "mistyped"))), ANN, null);
        batches.approved(List.of(line("k-1", payment), line("k-1", payment)));
        batches.runAndSend();

        assertThat(erase(payment)).isInstanceOf(ErasureResult.Erased.class);

        assertThat(columnsWithTheName()).isEmpty();
    }

    @Test
    void malformed_batch_row_is_erased_together_with_the_data_of_its_payment() {
        String payment = store.payment();
        Iterator<BatchLine> lines = Stream.of(payment, payment + "0")
                .<BatchLine>map(id ->
                        new BatchLine.Invalid(2, List.of(id, NAME), null, "key_invalid", "operation_key is missing"))
                .iterator();
        var file = new BatchUploads.FileInfo(SHOP, null, "typos.csv", List.of("payment_id", "reason"), ",");
        store.engine.batchUploads.upload(file, lines, "a".repeat(64));
        batches.checkUploads();
        store.rows.execute("UPDATE batches SET state = 'cancelled', ended_at = UTC_TIMESTAMP(6)");

        assertThat(erase(payment)).isEqualTo(new ErasureResult.Erased(1));

        assertThat(columns().get("batch_lines.cells")).containsExactly("[]", "[\"" + payment + "0\",\"" + NAME + "\"]");
    }

    @Test
    void erases_the_decline_message_even_if_the_refund_has_no_failure_code() {
        ValidRefundRequest refund = rejected();
        // As when a restore has lost its send, and operators book the payout later.
        store.rows.execute("UPDATE refund_jobs SET failure_code = NULL");

        assertThat(erase(refund.paymentId())).isInstanceOf(ErasureResult.Erased.class);

        assertThat(columnsWithTheName()).isEmpty();
    }

    @Test
    void backlog_of_unmatched_webhooks_does_not_block_erasure() {
        store.rows.execute(
                "INSERT INTO provider_observations (provider, provider_account, dedup_key, kind, outcome, is_proof,"
                        + " payload, received_at) WITH RECURSIVE number (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM number WHERE n < "
                        + RollingScan.WINDOW
                        + ") SELECT 'ledger', 'default', n, 'event', 'unknown', FALSE, 'orphan', UTC_TIMESTAMP(6)"
                        + " FROM number");
        paid();

        content.eraseNextExpired();
        assertThat(columnsWithTheName()).containsExactly("provider_observations.payload");
        content.eraseNextExpired();

        assertThat(columnsWithTheName()).isEmpty();
        assertThat(columns().get("provider_observations.payload"))
                .filteredOn("orphan"::equals)
                .hasSize(RollingScan.WINDOW);
    }

    private void assertIsKept(String payment) {
        long before = names();

        assertThat(erase(payment)).isEqualTo(new ErasureResult.InUse());
        content.eraseNextExpired();

        assertThat(names()).isPositive().isEqualTo(before);
    }

    private ErasureResult erase(String payment) {
        return content.erase(SHOP.value(), payment, "bob", "ticket 4711");
    }

    /** One payment for each way in which text reaches the database. */
    private List<String> closedPaymentsWithTheName() {
        String inBatch = store.payment();
        batches.approved(List.of(line("k-1", inBatch)));
        batches.runAndSend();

        ValidRefundRequest paid = paid();
        long job = store.rows.jobId(paid.key());
        observation("" + job);
        store.rows.execute(
                "INSERT INTO observation_matches VALUES (" + observation("NULL") + ", " + job + ", UTC_TIMESTAMP(6))");

        long reviewed = desk.inReview();
        desk.apply(new Proposal(
                new Subject.OfRefund(store.rows.key(reviewed)),
                store.reviewState(reviewed).version(),
                Resolution.CONFIRM_SUCCEEDED,
                Proposal.Details.forConfirmSucceeded("pr-" + reviewed, null),
                new Proposal.Justification(NAME, NAME),
                "ann"));

        ValidRefundRequest rejected = rejected();

        String refundedExternal = store.payment();
        var outside = new ReportedRefund(
                "outside-1",
                List.of("debit-" + refundedExternal),
                new Money(500, "EUR"),
                ReportedRefund.Status.SUCCEEDED);
        store.engine.evidenceInbox.store(
                Reports.webhooks(LEDGER, ACCOUNT, true),
                new ProviderEvent(
                        "event-1",
                        new ProviderEvent.RefundRef(null, "outside-1"),
                        send -> outside.outcome(),
                        new Response("succeeded", outside.amount(), NAME),
                        outside));

        String transferred = store.payment();
        var payment = new Subject.OfPayment(SHOP, transferred);
        desk.apply(new Proposal(
                payment,
                store.resolutions.reviewState(Scope.ALL, payment).version(),
                Resolution.RECORD_TRANSFER,
                new Proposal.Details(null, 700L, null, null, null, null),
                new Proposal.Justification(NAME, NAME),
                "ann"));

        return List.of(
                inBatch,
                paid.paymentId(),
                desk.paymentOf(reviewed),
                rejected.paymentId(),
                refundedExternal,
                transferred);
    }

    /** A refund of 15.00 EUR that has succeeded, with the name in its request and in the provider's response. */
    private ValidRefundRequest paid() {
        ValidRefundRequest request = request(store.payment(), 1_500);
        Fence fence = sending(request);
        store.engine.callResults.store(new CallResult(
                request.key(),
                fence,
                NextAction.SEND,
                StoreFixture.succeeded(fence),
                new Response("200", request.amount(), NAME)));
        store.writes.write(fence);
        return request;
    }

    /** An operator's refund of 9.00 EUR, with the name in the reason of its rejection. */
    private ValidRefundRequest rejected() {
        ValidRefundRequest request = request(store.payment(), 900);
        store.refundIntake.accept(request, new Requester.Operator("ann"));
        var approver = new Approver(store.engine);
        assertThat(approver.reject(approver.look(request.key()), NAME, "bob")).isEqualTo("rejected");
        return request;
    }

    private Fence sending(ValidRefundRequest request) {
        Fence fence = store.claimed(((IntakeResult.Accepted) store.refundIntake.accept(request))
                .refund()
                .jobId());
        store.calls.begin(fence, NextAction.SEND, PaymentRead.NOT_READ, 0, send -> "reason=" + NAME);
        return fence;
    }

    private static ValidRefundRequest request(String payment, long minor) {
        ValidRefundRequest plain = StoreFixture.request(payment, minor);
        return new ValidRefundRequest(
                plain.key(),
                payment,
                plain.amount(),
                new ValidRefundRequest.Extras(NAME, Map.of("customer", NAME), false, Map.of()),
                null,
                false,
                null);
    }

    private static BatchLine.Request line(String key, String payment) {
        return new BatchLine.Request(new OperationKey(key), payment, 1_500L, "EUR", null, NAME, Map.of());
    }

    /** Stores a webhook that was not understood, and returns its id. {@code jobId}: as SQL. */
    private long observation(String jobId) {
        return store.transactions.write(sql -> {
            sql.execute(
                    "INSERT INTO provider_observations (provider, provider_account, dedup_key, kind, job_id, outcome, is_proof,"
                            + " payload, reason, received_at) VALUES ('ledger', 'default', ?, 'event', " + jobId
                            + ", 'unknown', FALSE, ?, ?, UTC_TIMESTAMP(6))",
                    UUID.randomUUID().toString(),
                    NAME,
                    NAME);
            return sql.lastID().longValue();
        });
    }

    private Set<String> columnsWithTheName() {
        Set<String> found = new TreeSet<>();
        columns().forEach((column, values) -> {
            if (values.toString().contains(NAME)) {
                found.add(column);
            }
        });
        return found;
    }

    private long names() {
        return columns().values().stream()
                .flatMap(List::stream)
                .filter(value -> String.valueOf(value).contains(NAME))
                .count();
    }

    /** The values of every column of every table, by {@code table.column}. */
    private Map<String, List<Object>> columns() {
        Map<String, List<Object>> columns = new HashMap<>();
        return store.transactions.read(sql -> {
            DefaultSchema.DEFAULT_SCHEMA.getTables().forEach(table -> {
                var rows = sql.fetch(table);
                table.fieldStream()
                        .forEach(field -> columns.put(
                                table.getName() + "." + field.getName(), new ArrayList<>(rows.getValues(field))));
            });
            return columns;
        });
    }
}
