package dev.refundfence.store.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Money;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.operations.DeskSessions;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.By;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.Change;
import dev.refundfence.store.operations.ServerIdentity;
import dev.refundfence.store.outbox.UndeliveredEvents;
import dev.refundfence.store.query.AuditLog.Entry;
import dev.refundfence.store.query.AuditLog.Filter;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.Reviews;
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

    @BeforeAll
    static void act() {
        store = StoreFixture.shared();
        log = new AuditLog(store.transactions);
        ExpectedVersion review = store.inReview();
        approvedKey = store.rows.key(review.jobId()).operationKey().value();
        Proposal.Grounds grounds = new Proposal.Grounds("statement 5", "it is there");
        var waiting = (ResolutionAnswer.AwaitingApproval) store.resolutions.propose(
                new Proposal(review, Resolution.CONFIRM_SUCCEEDED, grounds, new Proposal.Moved("pr-x", 1_400L), "ann"));
        store.resolutions.approve(waiting.id(), "bob");
        store.resolutions.applyAlone(new Proposal(store.inReview(), Resolution.LOOK_UP_AGAIN, grounds, null, "ann"));
        changeControls();
        dismissOrphans();
        redriveTwice(review.jobId());
        store.rows.execute(
                "INSERT INTO handled_returns VALUES (" + store.accepted() + ", 'cy', 'told her', UTC_TIMESTAMP(6))");
        new DeskSessions(store.transactions, store.transactions).start("s1", "bob");
        new ServerIdentity(store.transactions).adopt(new By("bob", "restored"));
    }

    private static void changeControls() {
        ProviderControls controls = new ProviderControls(store.transactions);
        controls.pauseBecause("by itself", "stripe");
        controls.change("ledger", new Change(true, null), new By("ann", "incident"));
        controls.change("ledger", new Change(null, 2.5), new By("bob", "slower"));
        controls.change("ledger", new Change(false, null), new By("bob", "over"));
    }

    private static void dismissOrphans() {
        store.rows.execute(
                "INSERT INTO provider_observations (id, provider, provider_account, dedup_key, kind,"
                        + " provider_refund_id, outcome, verified, payload, received_at) SELECT n, 'ledger', 'default', n, 'event',"
                        + " CONCAT('re_', n), 'unknown', FALSE, '', UTC_TIMESTAMP() FROM (SELECT 9000001 AS n UNION SELECT 9000002) two");
        new Reviews(store.transactions).dismissOrphans(List.of(9_000_001L, 9_000_002L), "cy", "by hand");
    }

    private static void redriveTwice(long jobId) {
        UndeliveredEvents events = new UndeliveredEvents(store.transactions);
        for (String operator : List.of("ann", "cy")) {
            store.rows.execute("UPDATE outbox_events SET event_id = 'e1', next_try_at = NULL, dead_at = UTC_TIMESTAMP()"
                    + " WHERE type = 'refund.succeeded' AND job_id = " + jobId);
            events.redrive(List.of("e1"), operator, "it is back");
        }
        events.redrive(List.of("e1"), "bob", "it is not dead");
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
    void every_action_of_a_person_is_listed_and_none_of_the_application() {
        assertThat(lines(ALL))
                .containsExactly(
                        "ann propose_resolution confirm_succeeded: it is there",
                        "bob approve_resolution confirm_succeeded: it is there",
                        "ann resolve look_up_again: it is there",
                        "ann pause ledger: incident",
                        "bob set_rate_limit ledger, 2.5 calls a second: slower",
                        "bob resume ledger, 2.5 calls a second: over",
                        "cy dismiss_orphan ledger, re_9000001: by hand",
                        "cy dismiss_orphan ledger, re_9000002: by hand",
                        "ann redrive refund.succeeded e1: it is back",
                        "cy redrive refund.succeeded e1: it is back",
                        "cy handle_return null: told her",
                        "bob log_in null: null",
                        "bob adopt_database null: restored");
    }

    @Test
    void pages_of_one_lose_no_entry_that_shares_its_time() {
        List<Entry> paged = new ArrayList<>();
        PageCursor after = null;
        for (List<Entry> page = log.page(ALL, null, 1); !page.isEmpty(); page = log.page(ALL, after, 1)) {
            paged.addAll(page);
            after = page.getLast().cursor();
        }
        assertThat(paged).isEqualTo(log.page(ALL, null, 100));
    }

    @Test
    void entries_are_filtered_by_person_action_refund_and_time() {
        List<Entry> all = log.page(ALL, null, 100);
        assertThat(lines(new Filter("bob", "resume", null, null, null)))
                .containsExactly("bob resume ledger, 2.5 calls a second: over");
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
    void confirmation_shows_the_amount_that_it_books_and_its_evidence() {
        Entry proposal = log.page(ALL, null, 100).getLast();
        assertThat(proposal.amount()).isEqualTo(new Money(1_400, "EUR"));
        assertThat(proposal.evidence()).isEqualTo("statement 5");
    }

    @Test
    void application_cannot_rewrite_an_action() {
        assertThatThrownBy(() -> store.rows.execute("UPDATE operator_actions SET operator = 'x'"))
                .hasMessageContaining("denied");
        assertThatThrownBy(() -> store.rows.execute("DELETE FROM operator_actions"))
                .hasMessageContaining("denied");
    }
}
