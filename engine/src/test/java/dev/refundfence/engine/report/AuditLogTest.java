package dev.refundfence.engine.report;

import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static dev.refundfence.engine.types.Resolution.LOOK_UP_AGAIN;
import static dev.refundfence.engine.types.Resolution.RECORD_TRANSFER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Money;
import dev.refundfence.engine.ExpectedVersion;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.outbox.UndeliveredEvents;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.report.AuditLog.Entry;
import dev.refundfence.engine.report.AuditLog.Filter;
import dev.refundfence.engine.review.Approver;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.settlement.SettlementFile;
import dev.refundfence.engine.settlement.SettlementFiles;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class AuditLogTest {
    private static final Filter ALL = new Filter(null, null, null, null, null);

    private static StoreFixture store;
    private static AuditLog log;
    private static String approvedKey;
    private static String transferredFrom;

    @BeforeAll
    static void act() {
        store = StoreFixture.shared();
        log = store.engine.auditLog;
        ExpectedVersion review = store.inReview();
        approvedKey = store.rows.key(review.jobId()).operationKey().value();
        resolve(review.jobId());
        decideRequests();
        importTwice();
        changeControls();
        dismissOrphans();
        redriveTwice(review.jobId());
        store.engine.workList.markHandled(
                Scope.ALL, List.of(store.returned(store.closedAsSucceeded().jobId())), "cy", "told her");
        store.engine.operatorActions.record(
                new OperatorActions.Action("bob", OperatorActions.Kind.LOG_IN, null, null, null));
        Recovery recovery = store.engine.recovery;
        recovery.start(new AuditInfo("bob", "planned move"));
        recovery.endWithNothingLost(new AuditInfo("bob", "moved"));
        store.asOwner("UPDATE operator_actions SET at = (SELECT MIN(at) FROM dismissed_orphans)"
                + " WHERE action = 'dismiss_orphan'");
    }

    private static void resolve(long job) {
        ReviewFixture desk = new ReviewFixture(store);
        Proposal booking = store.proposal(job, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("pr-x", 1_400L));
        long id = desk.waiting(booking);
        // A repetition and a rejection leave no entry.
        desk.propose(booking);
        store.approve(id, "ann");
        store.approve(id, "bob");
        store.approve(id, "cleo");
        desk.apply(desk.proposal(desk.inReview(), LOOK_UP_AGAIN));
        transferredFrom = store.payment();
        Proposal transfer =
                desk.proposal(transferredFrom, RECORD_TRANSFER, new Details(null, 700L, null, null, null, null));
        store.resolutions.reject(Scope.ALL, desk.waiting(transfer), "not made", "bob");
    }

    private static void decideRequests() {
        Approver approvals = new Approver(store.engine);
        ValidRefundRequest owed = StoreFixture.request(store.payment(), 900);
        ValidRefundRequest mistaken = StoreFixture.request(store.payment(), 800);
        store.refundIntake.accept(owed, new Requester.Operator("ann"));
        approvals.approve(approvals.look(owed.key()), "bob");
        store.refundIntake.accept(mistaken, new Requester.Operator("ann"));
        approvals.reject(approvals.look(mistaken.key()), "not owed", "bob");
    }

    private static void importTwice() {
        SettlementFiles files = store.engine.settlementFiles;
        var content = new SettlementFile.Content(
                "ledger", "default", "0".repeat(64), "ledger", "may.csv", 0, null, null, "it is empty", null);
        files.beginUpload(content, "cy");
        files.beginUpload(content, "bob");
    }

    private static void changeControls() {
        ProviderControls controls = store.engine.providerControls;
        controls.pauseAutomatically("by itself", "stripe");
        controls.change("ledger", Change.PAUSE, new AuditInfo("ann", "incident"));
        controls.change("ledger", new Change(null, 2.5, null), new AuditInfo("bob", "slower"));
        controls.change("ledger", Change.resume(controls.get("ledger").changedAt()), new AuditInfo("bob", "over"));
    }

    private static void dismissOrphans() {
        store.rows.execute(
                "INSERT INTO provider_observations (id, provider, provider_account, dedup_key, kind,"
                        + " provider_refund_id, outcome, is_proof, payload, received_at) SELECT n, 'ledger', 'default', n, 'event',"
                        + " CONCAT('re_', n), 'unknown', FALSE, '', UTC_TIMESTAMP() FROM (SELECT 9000001 AS n UNION SELECT 9000002) two");
        store.engine.reviews.dismissOrphans(List.of(9_000_001L, 9_000_002L), "cy", "by hand");
    }

    private static void redriveTwice(long jobId) {
        UndeliveredEvents events = store.engine.undeliveredEvents;
        for (String operator : List.of("ann", "cy")) {
            store.rows.execute("UPDATE outbox_events SET event_id = 'e1', next_try_at = NULL, dead_at = UTC_TIMESTAMP()"
                    + " WHERE type = 'refund.succeeded' AND job_id = " + jobId);
            events.retryUndeliverable(List.of("e1"), operator, "it is back");
        }
        events.retryUndeliverable(List.of("e1"), "bob", "it is not dead");
        store.rows.execute("DELETE FROM outbox_events");
    }

    @AfterAll
    static void close() {
        store.close();
    }

    private static List<String> lines(Filter filter) {
        return log.page(filter, null, 100).reversed().stream()
                .map(entry -> entry.operator() + " " + entry.action() + " " + entry.detail() + ": " + entry.reason())
                .toList();
    }

    @Test
    void lists_operator_actions_but_not_automatic_ones() {
        assertThat(lines(ALL))
                .containsExactly(
                        "ann propose_resolution confirm_succeeded: seen there",
                        "bob approve_resolution confirm_succeeded: seen there",
                        "ann resolve look_up_again: seen there",
                        "ann propose_resolution record_transfer: seen there",
                        "bob reject_resolution record_transfer: not made",
                        "ann request_refund null: null",
                        "bob approve_resolution send: ",
                        "ann request_refund null: null",
                        "bob reject_resolution send: not owed",
                        "cy import_settlement ledger, may.csv: imported despite this warning: it is empty",
                        "ann pause ledger: incident",
                        "bob set_rate_limit ledger, 2.5 requests per second: slower",
                        "bob resume ledger, paused by ann: incident: over",
                        "cy dismiss_orphan ledger, re_9000001: by hand",
                        "cy dismiss_orphan ledger, re_9000002: by hand",
                        "ann redrive refund.succeeded e1: it is back",
                        "cy redrive refund.succeeded e1: it is back",
                        "cy handle_return null: told her",
                        "bob log_in null: null",
                        "bob start_recovery null: planned move",
                        "bob end_recovery nothing was lost: moved");
    }

    @Test
    void pagination_keeps_entries_with_equal_timestamps() {
        List<Entry> paged = new ArrayList<>();
        PageCursor after = null;
        for (List<Entry> page = log.page(ALL, null, 1); !page.isEmpty(); page = log.page(ALL, after, 1)) {
            paged.addAll(page);
            after = page.getLast().cursor();
        }
        assertThat(paged).isEqualTo(log.page(ALL, null, 100));
    }

    @Test
    void entries_can_be_filtered() {
        List<Entry> all = log.page(ALL, null, 100);
        assertThat(lines(new Filter("bob", "resume", null, null, null)))
                .containsExactly("bob resume ledger, paused by ann: incident: over");
        assertThat(log.page(new Filter(null, null, approvedKey, null, null), null, 100))
                .extracting(Entry::action)
                .containsExactly("redrive", "redrive", "approve_resolution", "propose_resolution");
        assertThat(log.page(
                        new Filter(
                                null,
                                null,
                                null,
                                all.get(2).at(),
                                all.getFirst().at()),
                        null,
                        100))
                .isEqualTo(all.subList(1, 3));
    }

    @Test
    void entry_for_manually_confirmed_refund_shows_amount_and_evidence() {
        Entry proposal = log.page(ALL, null, 100).getLast();
        assertThat(proposal.amount()).isEqualTo(new Money(1_400, "EUR"));
        assertThat(proposal.evidence()).isEqualTo("the dashboard");
    }

    @Test
    void entry_about_a_payment_shows_the_payment_id_and_the_amount() {
        assertThat(log.page(new Filter(null, "reject_resolution", null, null, null), null, 100))
                .extracting(Entry::caller, Entry::operationKey, Entry::paymentId, Entry::amount)
                .contains(tuple("shop", null, transferredFrom, new Money(700, "EUR")));
    }

    @Test
    void every_action_about_a_refund_shows_an_amount() {
        assertThat(log.page(ALL, null, 100))
                .filteredOn(entry -> entry.operationKey() != null)
                .extracting(entry -> entry.amount().minor())
                .containsExactly(1_500L, 1_500L, 1_500L, 800L, 800L, 900L, 900L, 1_500L, 1_400L, 1_400L);
    }

    @Test
    void application_cannot_modify_audit_entries() {
        assertThatThrownBy(() -> store.rows.execute("UPDATE operator_actions SET operator = 'x'"))
                .hasMessageContaining("denied");
        assertThatThrownBy(() -> store.rows.execute("DELETE FROM operator_actions"))
                .hasMessageContaining("denied");
    }
}
