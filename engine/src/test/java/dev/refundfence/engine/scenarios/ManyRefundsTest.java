package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.MysqlProxy;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.scenarios.DashboardProvider.Form;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A payment of 100.00 EUR has a dashboard refund of 0.40, and the shop then refunds it bit by bit. */
@Tag("service")
@Tag("slow")
class ManyRefundsTest {
    @AutoClose
    private final StoreFixture shared = StoreFixture.shared();

    @AutoClose
    private final MysqlProxy proxy = new MysqlProxy(shared.server.hostAndPort());

    /** Uses a single connection, whose session counts the bytes that the database sends. */
    @AutoClose
    private final StoreFixture store = shared.over(proxy);

    private final DashboardProvider provider = new DashboardProvider("shop-" + UUID.randomUUID());
    private final OnePayment books = new OnePayment(store, provider).register();

    @BeforeEach
    void refundFortyCents() {
        refundInDashboard(40);
    }

    @Test
    void refund_loads_no_earlier_refunds_of_the_shop() {
        pay(100);
        long second = bytesSentWhilePaying();
        IntStream.range(0, 20).forEach(n -> pay(100));

        assertThat((bytesSentWhilePaying() - second) / 21)
                .as("bytes per earlier refund: only its ID and status, to compare them with the provider's list")
                .isLessThan(100);
        assertThat(books.balance().refundableMinor()).isEqualTo(10_000 - 40 - 2_300);
    }

    @Test
    void expected_total_includes_the_dashboard_refund() {
        pay(100);
        pay(200);

        Fence fence = books.engine
                .claims
                .claim(store.rows.key(books.accept(300)), UUID.randomUUID(), UNLIMITED)
                .fence();

        assertThat(books.engine.fencedCalls.prepareRead(fence).query().knownRefundedMinor())
                .isEqualTo(340);
    }

    @Test
    void dashboard_refund_still_stops_a_refund_of_similar_size() {
        pay(100);

        long small = books.accept(80);
        books.turn(small);

        assertThat(store.rows.job(small).getReviewReason()).isEqualTo(ReviewReason.POSSIBLE_DUPLICATE);
    }

    @Test
    void further_dashboard_refund_is_compared_with_all_paid_refunds() {
        pay(100);
        pay(1_000);
        assertThat(books.cases()).isEmpty();

        refundInDashboard(10);
        pay(1_000);

        assertThat(books.cases()).singleElement().asString().contains("paid_twice");
    }

    @Test
    void requester_who_knows_the_balance_has_seen_the_money_of_others() {
        pay(100);
        pay(100);

        assertThat(seenBy(Requester.SHOP, 9_760)).isEqualTo(40);
        assertThat(seenBy(new Requester.Operator("ann"), 9_750)).isEqualTo(250);
    }

    private long seenBy(Requester requester, long balanceMinor) {
        ValidRefundRequest plain = StoreFixture.request(provider.name, 10);
        var request = new ValidRefundRequest(
                plain.key(), plain.paymentId(), plain.amount(), plain.extras(), null, false, balanceMinor);
        var accepted = (IntakeResult.Accepted) store.refundIntake.accept(request, requester);
        return store.rows.job(accepted.refund().jobId()).getSeenMinor();
    }

    private long bytesSentWhilePaying() {
        long before = bytesSent();
        pay(100);
        return bytesSent() - before;
    }

    private long bytesSent() {
        return store.transactions.read(
                sql -> sql.fetchSingle("SHOW SESSION STATUS LIKE 'Bytes_sent'").get(1, long.class));
    }

    private void pay(long minor) {
        long job = books.accept(minor);
        books.turn(job);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
    }

    private void refundInDashboard(long minor) {
        books.tell(provider.event(provider.make(null, minor), Form.FULL));
        books.lookUp();
        books.lookUp();
    }
}
