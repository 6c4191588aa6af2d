package dev.refundfence.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.MetadataIndex;
import dev.refundfence.engine.report.RefundFilter.Ids;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Searches more refunds than one window holds, and compares with what a plain statement selects. */
@Tag("service")
@Tag("slow")
class RefundSearchTest {
    private static final Instant SECOND_DAY = Instant.parse("2026-03-02T00:00:00Z");
    private static final Instant THIRD_DAY = Instant.parse("2026-03-03T00:00:00Z");
    private static final String TABLES = " FROM refund_jobs j WHERE ";

    private static StoreFixture store;
    private static RefundSearch search;

    // One a minute, with gaps in the ids, each third 20 minutes out of order. Hours of bookings share their time.
    @BeforeAll
    static void fill() {
        store = StoreFixture.shared();
        search = store.engineWith(settings -> settings.searchableMetadata(List.of("email", "channel"))).refundSearch;
        store.rows.execute("""
                INSERT INTO refund_jobs (id, caller, operation_key, request_hash, payment_id, provider, provider_account,
                    provider_key, amount_minor, currency, state, next_action, provider_refund_id, created_at,
                    updated_at, closed_at)
                WITH RECURSIVE hundred (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM hundred WHERE i < 109),
                    numbers AS (SELECT a.i * 110 + b.i + 1 AS n FROM hundred a, hundred b)
                SELECT n + n DIV 50, IF(n % 7 = 0, 'kiosk', 'shop'), CONCAT('r-', n), '', CONCAT('pay-', n % 20),
                    IF(n % 20 < 10, 'ledger', 'stripe'), 'default', CONCAT('key', n), IF(n % 11 = 0, 1500, 200000 + n),
                    ELT(1 + n % 3, 'EUR', 'JPY', 'KWD'), IF(n % 10 = 0, 'failed', 'succeeded'), 'send', CONCAT('re_', n),
                    TIMESTAMP '2026-03-01 00:00:00' + INTERVAL n - IF(n % 3 = 0, 20, 0) MINUTE, '2026-03-01', '2026-03-01'
                FROM numbers""");
        store.rows.execute("""
                UPDATE refund_jobs SET moved_minor = amount_minor - id % 2,
                    closed_at = DATE(created_at) + INTERVAL id % 30 HOUR
                WHERE state = 'succeeded'""");
        store.rows.execute("""
                INSERT INTO outflows (id, provider, provider_account, kind, reference, caller, payment_id, job_id, source, state)
                SELECT id, provider, provider_account, 'refund', provider_refund_id, caller, payment_id, id, 'send', 'confirmed'
                FROM refund_jobs WHERE state = 'succeeded'""");
        store.rows.execute("""
                INSERT INTO money_movements (id, outflow_id, kind, type, caller, payment_id, job_id, amount_minor, currency,
                    recorded_at, occurred_at)
                SELECT id, id, 'refund', 'paid', caller, payment_id, id, moved_minor, currency, closed_at, closed_at
                FROM refund_jobs WHERE state = 'succeeded'""");
        store.rows.execute("""
                INSERT INTO payments (caller, payment_id, provider, provider_account, provider_payment_id, currency,
                    captured_minor, created_at)
                SELECT DISTINCT caller, payment_id, provider, 'default', CONCAT('pi_', caller, payment_id), 'EUR', 1, '2026-03-01'
                FROM refund_jobs""");
        store.rows.execute("""
                INSERT INTO provider_observations (provider, provider_account, dedup_key, kind, provider_refund_id, outcome,
                    is_proof, payload, received_at, bank_reference)
                VALUES ('ledger', 'default', 'e', 'event', 're_41', 'unknown', FALSE, '', '2026-03-01', '74012345678901234567890')""");
        store.rows.execute("""
                INSERT INTO payments (caller, payment_id, provider, provider_account, provider_payment_id, currency,
                    captured_minor, created_at)
                VALUES ('shop', 'eur', 'stripe', 'default', 'pi_a', 'EUR', 8490, '2026-03-01'),
                    ('kiosk', 'usd', 'ledger', 'default', 'pi_b', 'USD', 8490, '2026-03-02'),
                    ('shop', 'eur-new', 'stripe', 'default', 'pi_c', 'EUR', 8490, '2026-03-03'),
                    ('shop', 'twd', 'stripe', 'default', 'pi_d', 'TWD', 128000, '2026-03-03'),
                    ('shop', 'jpy', 'stripe', 'default', 'pi_e', 'JPY', 1280, '2026-03-02'),
                    ('shop', 'kwd', 'stripe', 'default', 'pi_f', 'KWD', 1280, '2026-03-01'),
                    ('shop', 'small', 'stripe', 'default', 'pi_g', 'EUR', 128, '2026-03-01')""");
        index("email", "Jane@example.com", "operation_key = 'r-41'");
        index("note", "unsearchable", "operation_key = 'r-41'");
        index("channel", "web", "id % 4 = 0");
    }

    private static void index(String field, String value, String refunds) {
        store.rows.execute("INSERT INTO metadata_index SELECT id, '" + MetadataIndex.hash(field, value)
                + "', created_at FROM refund_jobs WHERE " + refunds);
    }

    @AfterAll
    static void close() {
        store.close();
    }

    private static RefundFilter text(String text) {
        return new RefundFilter(text, Set.of(), null, null, null, null, null, Ids.ANY);
    }

    private static List<String> keys(RefundSearch.Page page) {
        return page.items().stream().map(found -> found.refund().operationKey()).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r-41                          | r-41
            re_41                         | r-41
            key41                         | r-41
            74012345678901234567890       | r-41
            7401 2345 6789 0123 4567 890  | r-41
            2000.42                       | r-42
            2.000,42 €                    | r-42
            €2,000.42                     | r-42
            eur 2 000,42                  | r-42
            ¥200,043                      | r-43
            200043                        | r-43
            200.041 KWD                   | r-41
            2000.42 USD                   |
            200042                        |
            41                            | r-41
            Order no. #41                 | r-41
            2000.42 euros                 | r-42
            EUR 41                        |
            desk-41                       |
            R-41                          | r-41
            RE_41                         | r-41
            Key41                         | r-41
            jane@EXAMPLE.com              | r-41
            jane@example                  |
            unsearchable                  |
            r-4%                          |
            ' OR 1=1 --                   |
            999999999999999999999999      |
            1..,                          |
            """, quoteCharacter = '"')
    void finds_refund_by_any_identifier_or_amount(String text, String key) {
        assertThat(keys(search.page(Scope.ALL, text(text), null, 10)))
                .isEqualTo(key == null ? List.of() : List.of(key));
    }

    @Test
    void finds_a_payment_by_our_id_or_by_its_id_at_the_provider() {
        assertThat(search.paymentsMatchingText(Scope.ALL, "pay-3"))
                .hasSize(2)
                .isEqualTo(search.paymentsMatchingText(Scope.ALL, "3"))
                .isEqualTo(search.paymentsMatchingText(Scope.ALL, "PAY-3"));
        assertThat(search.paymentsMatchingText(Scope.ALL, "pi_kioskpay-3"))
                .singleElement()
                .satisfies(found -> assertThat(found.payment().caller().value()).isEqualTo("kiosk"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            84.90      | eur-new usd eur
            84,9       | eur-new usd eur
            $84.90     | eur-new usd eur
            ８４．９０ | eur-new usd eur
            €84.90     | eur-new eur
            84.90 eur  | eur-new eur
            US$ 84.90  | usd
            1,280      | twd jpy kwd
            1280       | twd jpy
            1280元     | twd jpy
            NT$1,280   | twd
            NTD 1280   | twd
            1280 JPY   | jpy
            8490       | ''
            order 1280 | ''
            """)
    void payments_are_found_by_amount(String text, String ids) {
        assertThat(paymentsOfAmount(text(text), 10)).isEqualTo(ids);
    }

    @Test
    void search_by_amount_respects_filters_and_the_result_limit() {
        assertThat(paymentsOfAmount(text("84.90"), 2)).isEqualTo("eur-new usd");
        assertThat(Stream.of(
                        new RefundFilter("84.90", Set.of(), "ledger", null, null, null, null, Ids.ANY),
                        new RefundFilter("84.90", Set.of(), null, "kiosk", null, null, null, Ids.ANY),
                        new RefundFilter("84.90", Set.of(), null, null, "USD", null, null, Ids.ANY),
                        new RefundFilter("84.90", Set.of(), null, null, null, SECOND_DAY, THIRD_DAY, Ids.ANY)))
                .extracting(filter -> paymentsOfAmount(filter, 1))
                .containsOnly("usd");
    }

    private static String paymentsOfAmount(RefundFilter filter, int limit) {
        return search.paymentsOfAmount(Scope.ALL, filter, limit).stream()
                .map(found -> found.stored().payment().paymentId())
                .collect(Collectors.joining(" "));
    }

    @Test
    void metadata_search_finds_every_match_across_several_pages() {
        List<String> found = new ArrayList<>();
        search.forEach(Scope.ALL, text("web"), match -> found.add(match.refund().operationKey()));

        List<String> expected = store.transactions.read(sql -> sql.fetch(
                        "SELECT operation_key FROM refund_jobs WHERE id % 4 = 0 ORDER BY created_at DESC, id DESC")
                .getValues(0, String.class));
        assertThat(found).isEqualTo(expected);
        assertThat(search.page(Scope.ALL, text("web"), null, expected.size()).items())
                .hasSizeLessThan(expected.size() / 2);
    }

    @Test
    void finds_a_refund_of_a_given_payment_by_amount() {
        RefundQueries queries = store.engine.refundQueries;

        assertThat(queries.refundsPaidOrStillPayable(new Caller("shop"), "pay-3", 200_003L, 1))
                .extracting(RefundDetails.Refund::operationKey)
                .containsExactly("r-3");
        assertThat(queries.refundsPaidOrStillPayable(new Caller("shop"), "pay-10", 1_500, 1))
                .isEmpty();
    }

    static Stream<Arguments> filters() {
        String second = " >= '2026-03-02' AND %s < '2026-03-03'";
        return Stream.of(
                Arguments.of(
                        new RefundFilter(null, Set.of(), "stripe", "kiosk", "JPY", null, null, Ids.ANY),
                        "j.provider = 'stripe' AND j.caller = 'kiosk' AND j.currency = 'JPY'"),
                Arguments.of(
                        new RefundFilter(
                                null, Set.of(RefundState.SUCCEEDED), "stripe", null, "KWD", null, null, Ids.ANY),
                        "state = 'succeeded' AND provider = 'stripe' AND j.currency = 'KWD'"),
                Arguments.of(
                        new RefundFilter(
                                null,
                                Set.of(RefundState.FAILED, RefundState.READY),
                                null,
                                null,
                                null,
                                null,
                                null,
                                Ids.ANY),
                        "state = 'failed'"),
                Arguments.of(
                        new RefundFilter(null, Set.of(RefundState.FAILED), null, "shop", "EUR", null, null, Ids.ANY),
                        "state = 'failed' AND j.caller = 'shop' AND j.currency = 'EUR'"),
                Arguments.of(
                        new RefundFilter(null, Set.of(), null, null, null, SECOND_DAY, THIRD_DAY, Ids.ANY),
                        "created_at" + second.formatted("created_at")),
                Arguments.of(
                        new RefundFilter(null, Set.of(RefundState.SUCCEEDED), null, "kiosk", null, null, null, Ids.ANY),
                        "state = 'succeeded' AND j.caller = 'kiosk'"),
                Arguments.of(
                        RefundFilter.ofPayment(new Caller("shop"), "pay-3"),
                        "j.caller = 'shop' AND j.payment_id = 'pay-3'"),
                Arguments.of(
                        new RefundFilter(
                                null,
                                Set.of(),
                                null,
                                "shop",
                                null,
                                null,
                                null,
                                new Ids(null, null, "74012345678901234567890", null)),
                        "operation_key = 'r-41'"),
                Arguments.of(text("1,500"), "j.amount_minor = 1500 AND j.currency <> 'EUR'"),
                Arguments.of(text("pi_kioskpay-3"), "j.caller = 'kiosk' AND j.payment_id = 'pay-3'"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("filters")
    void search_results_include_every_matching_refund_exactly_once(RefundFilter filter, String condition) {

        List<String> expected = store.transactions.read(
                sql -> sql.fetch("SELECT operation_key" + TABLES + condition + " ORDER BY created_at DESC, id DESC")
                        .getValues(0, String.class));
        List<String> paged = new ArrayList<>();
        PageCursor next = null;
        do {
            RefundSearch.Page page = search.page(Scope.ALL, filter, next, 700);
            paged.addAll(keys(page));
            next = page.next();
        } while (next != null);
        List<String> exported = new ArrayList<>();
        search.forEach(Scope.ALL, filter, found -> exported.add(found.refund().operationKey()));

        assertThat(expected).isNotEmpty().isEqualTo(paged).isEqualTo(exported);
        assertThat(search.sums(Scope.ALL, filter, false))
                .map(sum -> sum.moved().currency() + " " + sum.count() + " "
                        + sum.moved().net())
                .isEqualTo(plainSums(condition));
    }

    static Stream<Arguments> movementFilters() {
        return Stream.of(
                Arguments.of(RefundFilter.ofPeriod(null, null), "TRUE"),
                Arguments.of(RefundFilter.ofPeriod(SECOND_DAY, THIRD_DAY), "DATE(closed_at) = '2026-03-02'"),
                Arguments.of(
                        new RefundFilter(null, Set.of(), "ledger", "kiosk", "EUR", null, null, Ids.ANY),
                        "provider = 'ledger' AND caller = 'kiosk' AND currency = 'EUR'"),
                Arguments.of(text("15.00"), "amount_minor = 1500 AND currency = 'EUR'"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("movementFilters")
    void movements_are_listed_once_in_either_order_and_added_up(RefundFilter filter, String condition) {
        String paid = "state = 'succeeded' AND " + condition;
        List<Long> expected =
                store.transactions.read(sql -> sql.fetch("SELECT id" + TABLES + paid + " ORDER BY closed_at, id")
                        .getValues(0, Long.class));

        for (Movements.Order order : Movements.Order.values()) {
            List<Long> listed = new ArrayList<>();
            store.engine.movements.forEachPage(
                    Scope.ALL, filter, order, page -> page.forEach(movement -> listed.add(movement.id())));
            assertThat(listed)
                    .isNotEmpty()
                    .isEqualTo(order == Movements.Order.OLDEST_FIRST ? expected : expected.reversed());
        }
        assertThat(store.engine.movements.totals(Scope.ALL, filter, false))
                .map(total -> total.currency() + " " + total.refunds() + " " + total.net())
                .isEqualTo(plainSums(paid));
    }

    @Test
    void search_omits_totals_if_too_many_refunds_match() {
        assertThat(search.sums(Scope.ALL, RefundFilter.ofPeriod(SECOND_DAY, THIRD_DAY), true))
                .hasSize(3);
        assertThat(search.sums(Scope.ALL, RefundFilter.ofPeriod(null, null), true))
                .isNull();
        assertThat(store.engine.movements.totals(Scope.ALL, RefundFilter.ofPeriod(null, null), true))
                .isNull();
    }

    private static List<String> plainSums(String condition) {
        return store.transactions.read(
                sql -> sql.fetch("SELECT CONCAT_WS(' ', currency, COUNT(*), COALESCE(SUM(moved_minor), 0))" + TABLES
                                + condition + " GROUP BY currency ORDER BY currency")
                        .getValues(0, String.class));
    }
}
