package dev.refundfence.engine;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseChecks;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.MetadataIndex;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.BacklogCounts;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.report.RefundFilter.Ids;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.services.DatabaseServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that no page, gauge, periodic task or refund step reads more rows as the number of refunds grows. The first measurement already
 * has enough refunds to reach every limit at which counting stops. With {@code -Dscale.more=10000}, the second measurement has more than
 * 100,000 open refunds.
 */
@Tag("service")
@Tag("slow")
class ScaleTest {

    private static final int MORE_OF_EACH_KIND = Integer.getInteger("scale.more", 1_000);

    // The measured refund steps add a few rows, which later reads then see.
    private static final int TOLERATED_ROWS = 100;

    private static final int PAGE = 50;

    static StoreFixture store;
    static MysqlProxy proxy;

    /** Uses a single connection, whose session counters show how many rows were read. */
    static StoreFixture counted;

    static Map<String, Long> first;
    static Map<String, Long> second;

    @BeforeAll
    @Timeout(400)
    static void measureAtTwoSizes() {
        store = StoreFixture.on(DatabaseServer.shared());
        new DatabaseChecks(store.transactions, store.login()).run();
        proxy = new MysqlProxy(store.server.hostAndPort());
        counted = store.over(proxy);
        new ManyRows(store).add("a", 10_100, 1_100);
        first = rowsRead();
        new ManyRows(store).add("b", MORE_OF_EACH_KIND, MORE_OF_EACH_KIND);
        second = rowsRead();
    }

    @AfterAll
    static void close() {
        counted.close();
        proxy.close();
        store.close();
    }

    private static Map<String, Long> rowsRead() {
        // Gives the dispatcher as much capacity as in the first measurement.
        store.asOwner("UPDATE refund_jobs SET lane = 'single', wake_at = NULL WHERE lane = 'admitted'");
        store.asOwner("DELETE FROM provider_rate_limits");
        store.asOwner("INSERT IGNORE INTO metadata_index SELECT id, '%s', created_at FROM refund_jobs"
                .formatted(MetadataIndex.hash("channel", "web")));
        Engine engine =
                StoreFixture.started(counted.engineWith(settings -> settings.searchableMetadata(List.of("channel"))));
        Map<String, Runnable> all = new LinkedHashMap<>();
        all.putAll(deskPages(engine));
        all.putAll(apiLists(engine));
        all.putAll(periodicTasks(engine));
        all.put("one refund", ScaleTest::oneRefund);
        Map<String, Long> rows = new LinkedHashMap<>();
        all.forEach((name, reader) -> {
            long before = counted.rows.rowsRead();
            reader.run();
            rows.put(name, counted.rows.rowsRead() - before);
        });
        return rows;
    }

    private static Map<String, Runnable> deskPages(Engine engine) {
        var work = engine.workList;
        var counts = engine.backlogCounts;
        var search = engine.refundSearch;
        var key = new RefundKey(SHOP, new OperationKey("unknown-a-7"));
        Map<String, Runnable> pages = new LinkedHashMap<>();
        pages.put("work list", () -> work.page(Scope.ALL, null, WorkList.SortOrder.MONEY, 0, PAGE));
        pages.put("work list's totals", () -> work.totals(Scope.ALL));
        pages.put("alerts", counts::alerts);
        pages.put("providers' calls", counts::callsByHour);
        pages.put("a refund's situation", () -> engine.situations.find(Scope.ALL, key));
        pages.put("a refund", () -> engine.refundQueries.details(Scope.ALL, key));
        pages.put("a payment", () -> engine.paymentQueries.details(Scope.ALL, "shop", "unknown-a-7"));
        pages.put(
                "audit log", () -> engine.auditLog.page(new AuditLog.Filter(null, null, null, null, null), null, PAGE));
        for (RefundFilter filter : List.of(
                new RefundFilter("queued-a-7", Set.of(), null, null, null, null, null, Ids.ANY),
                new RefundFilter("web", Set.of(), null, null, null, null, null, Ids.ANY),
                new RefundFilter("15.00", Set.of(), null, null, null, null, null, Ids.ANY),
                new RefundFilter(null, Set.of(RefundState.READY), null, null, null, null, null, Ids.ANY),
                new RefundFilter(null, Set.of(), null, null, "CHF", null, null, Ids.ANY))) {
            pages.put("search " + filter, () -> search.page(Scope.ALL, filter, null, PAGE));
        }
        for (String amount : List.of("100.00", "10000 JPY")) {
            var filter = new RefundFilter(amount, Set.of(), null, null, null, null, null, Ids.ANY);
            pages.put("payments of " + amount, () -> search.paymentsOfAmount(Scope.ALL, filter, PAGE));
        }
        return pages;
    }

    private static Map<String, Runnable> apiLists(Engine engine) {
        var reviews = engine.reviews;
        var work = engine.workList;
        var events = engine.undeliveredEvents;
        Map<String, Runnable> lists = new LinkedHashMap<>();
        lists.put("approvals", () -> work.awaitingDecision(Scope.ALL, Reviews.HELD_APPROVAL, null, null, PAGE));
        lists.put("reviews", () -> work.awaitingDecision(Scope.ALL, null, null, null, PAGE));
        lists.put(
                "reviews of a rare reason", () -> work.awaitingDecision(Scope.ALL, "fix_and_resend", null, null, PAGE));
        lists.put("recent orphans", () -> reviews.recentOrphans(PAGE));
        lists.put("waiting events", () -> events.waiting(null, PAGE));
        lists.put("dead events", () -> events.undeliverable(null, PAGE));
        Map.of(
                        "all", ofShop(Set.of(), null, Ids.ANY),
                        "state", ofShop(Set.of(RefundState.FAILED), null, Ids.ANY),
                        "payment", RefundFilter.ofPayment(SHOP, "queued-a-7"),
                        "provider", ofShop(Set.of(), "other", Ids.ANY),
                        "provider's id", ofShop(Set.of(), null, new Ids(null, "pending-a-7", null, null)),
                        "bank reference", ofShop(Set.of(), null, new Ids(null, null, "74", null)))
                .forEach((name, filter) -> lists.put(
                        "a caller's refunds: " + name, () -> engine.refundSearch.page(Scope.ALL, filter, null, PAGE)));
        return lists;
    }

    private static RefundFilter ofShop(Set<RefundState> states, String provider, Ids ids) {
        return new RefundFilter(null, states, provider, SHOP.value(), null, null, null, ids);
    }

    private static Map<String, Runnable> periodicTasks(Engine engine) {
        var outbox = engine.eventOutbox;
        Map<String, Runnable> tasks = new LinkedHashMap<>();
        tasks.put("gauges", engine.backlogCounts::read);
        tasks.put("top-ups", () -> engine.lowBalances.releaseToppedUp(PAGE));
        tasks.put("orphan matching", () -> engine.orphanMatcher.matchNext(PAGE));
        var inReview = new RefundFilter(null, Set.of(RefundState.MANUAL_REVIEW), null, null, null, null, null, Ids.ANY);
        tasks.put("runs of reviews", () -> engine.refundSearch.page(Scope.ALL, inReview, null, PAGE));
        tasks.put("dispatcher", () -> engine.admissions.admitDueWork());

        tasks.put("event relay", () -> outbox.takeDue(SHOP, PAGE, Duration.ofHours(1)));
        tasks.put("expiry", engine.personalDataEraser::eraseNextExpired);
        tasks.put("event pruning", () -> outbox.prune(Duration.ofDays(30)));
        return tasks;
    }

    private static void oneRefund() {
        Fence fence = counted.newStartedSend();
        counted.storeResponse(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        counted.storeWebhook(fence.jobId(), ProviderEvent.CHANGED, false);
        counted.writes.write(fence);
    }

    @Test
    void queries_do_not_read_more_rows_as_refunds_accumulate() {
        List<String> growing = new ArrayList<>();
        first.forEach((name, rows) -> {
            String text = String.format(Locale.ROOT, "%,9d rows, then %,9d: %s", rows, second.get(name), name);
            System.out.println(text);
            if (second.get(name) > rows + TOLERATED_ROWS) {
                growing.add(text);
            }
        });
        assertThat(growing).isEmpty();
    }

    @Test
    void provider_calls_per_hour_can_be_counted_despite_a_large_backlog() {
        assertThat(store.engine.backlogCounts.callsByHour().stream()
                        .mapToInt(BacklogCounts.HourlyCalls::sent)
                        .sum())
                .isGreaterThan(9_900);
    }

    @Test
    void refund_with_rare_review_reason_is_found_in_large_backlog() {
        store.asOwner(
                "UPDATE refund_jobs SET review_reason = 'fix_and_resend', waits_for = 'review_fix_and_resend' WHERE operation_key = 'unknown-b-999'");

        assertThat(store.engine.backlogCounts.read().reviews()).containsEntry("fix_and_resend", 1L);
        assertThat(store.engine.workList.page(Scope.ALL, "fix_and_resend", WorkList.SortOrder.AGE, 0, PAGE))
                .hasSize(1);
    }

    @Test
    void paging_through_the_api_returns_every_item_of_a_very_long_list() {
        assertThat(List.of(listed("insufficient_balance"), listed(Reviews.HELD_APPROVAL)))
                .containsOnly(1_100 + MORE_OF_EACH_KIND);
    }

    private static int listed(String reason) {
        var work = store.engine.workList;
        int listed = 0;
        List<Reviews.OpenReview> page = work.awaitingDecision(Scope.ALL, reason, null, null, 500);
        while (!page.isEmpty()) {
            listed += page.size();
            var after = new PageCursor(page.getLast().since(), page.getLast().id());
            page = work.awaitingDecision(Scope.ALL, reason, null, after, 500);
        }
        return listed;
    }

    @Test
    void webhook_that_needs_review_is_found_among_thousands_of_dismissed_webhooks() {
        store.asOwner("DELETE FROM dismissed_orphans WHERE observation_id ="
                + " (SELECT id FROM provider_observations WHERE dedup_key = 'succeeded-b-999')");

        assertThat(store.engine.reviews.orphans(0, PAGE).items()).hasSize(1);
    }

    @Test
    void webhook_is_matched_to_refund_despite_many_unmatched_webhooks() {
        store.asOwner(
                "UPDATE refund_jobs SET provider_refund_id = (SELECT provider_refund_id FROM provider_observations"
                        + " WHERE dedup_key = 'succeeded-a-0') WHERE operation_key = 'pending-a-0'");
        var orphans = store.engine.orphanMatcher;

        assertThat(findsInOneRound(() -> orphans.matchNext(PAGE))).as("orphan").isTrue();
    }

    private static boolean findsInOneRound(IntSupplier pass) {
        int passes = (10_100 + MORE_OF_EACH_KIND) / 500 + 2;
        return IntStream.range(0, passes).anyMatch(any -> pass.getAsInt() == 1);
    }
}
