package dev.refundfence.app.desk.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.desk.DeskClient.Page;
import dev.refundfence.app.desk.DeskFixture;
import dev.refundfence.app.support.OperatorClient;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every page and export that adds up money says the same. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class MovementsPagesTest {

    @AutoClose
    private final DeskFixture desk = new DeskFixture();

    private final StoreFixture store = desk.store;
    private final ReviewFixture review = new ReviewFixture(store);
    private final DeskClient vera = desk.as("vera");

    @Test
    void month_with_a_return_a_dashboard_refund_and_a_manual_payout_adds_up_everywhere() {
        pay(11_100);
        long returned = store.returned(pay(2_000));
        String dashboard = store.payment();
        Reports.dashboardRefund(store, dashboard, 3_000);
        assertEveryTotalIs("141.00");
        assertThat(vera.open("/desk/movements").text())
                .contains("Our refunds €131.00 External refunds €30.00 Returned or dismissed -€20.00");
        assertThat(vera.get("/desk/movements.csv").body())
                .containsPattern(
                        ",refund,returned,-20.00,EUR,shop,pay-\\d+,pay-\\d+,refund-\\d+,,ledger,default,debit-pay-\\d+,pr-"
                                + returned);

        // The shop's retry is covered by the payout, and must not add to it.
        review.apply(review.proposal(returned, Resolution.PAID_ANOTHER_WAY));
        long retry = accept(review.paymentOf(returned), 2_000);
        store.writes.forceReview(store.claimed(retry), ReviewReason.POSSIBLE_DUPLICATE);
        review.apply(review.proposal(retry, Resolution.ALREADY_PAID));
        assertEveryTotalIs("161.00");
        assertThat(vera.open("/desk/find?caller=shop").text()).contains("Paid for these refunds in EUR €131.00");

        // An amount is also found if no refund requested it.
        long overpaid = review.provenWrongAmount(1_537);
        assertThat(vera.open("/desk/find?q=15.37").text())
                .contains(store.rows.key(overpaid).operationKey().value(), "What you can tell the customer");
        assertThat(vera.open("/desk/find?q=30.00").text())
                .containsSubsequence("manual payouts of this amount", dashboard);
        review.outside(dashboard, 400, false);
        assertThat(vera.open("/desk/payment?caller=shop&id=" + dashboard).text())
                .contains("External refunds €30.00 Pending or unconfirmed €4.00 Refundable balance €66.00");
        assertEveryTotalIs("176.37");

        vera.headers.put("Authorization", OperatorClient.basic("vera", DeskFixture.SECRET));
        assertThat(List.of("from=yesterday", "to=2026-02-30", "from=2026-02-03&to=2026-02-01", "cursor=x", "limit=0"))
                .allMatch(query -> vera.get("/operator/v1/movements?" + query).status() == 400);
    }

    private long accept(String payment, long minor) {
        return ((IntakeResult.Accepted) store.refundIntake.accept(StoreFixture.request(payment, minor)))
                .refund()
                .jobId();
    }

    private long pay(long minor) {
        Fence fence = store.claimed(accept(store.payment(20_000, "EUR"), minor));
        store.begin(fence, NextAction.SEND);
        store.write(fence, new Decision.Complete("pr-" + fence.jobId()));
        store.rows.backdateSends(fence.jobId(), "2 HOUR");
        return fence.jobId();
    }

    private void assertEveryTotalIs(String amount) {
        Page inbox = vera.open("/desk");
        Page search = vera.open(inbox.select("#today a").attr("href"));
        Page finance = vera.open("/desk/movements");
        assertThat(List.of(
                        inbox.select(".today dt.paid ~ .hint").text(),
                        search.select(".sums .first dd:not(.hint)").text(),
                        finance.select(".sums .first dd:not(.hint)").text()))
                .containsOnly("€" + amount);
        assertThat(List.of(sumOfExport(search, "booked_amount"), sumOfExport(finance, "amount")))
                .containsOnly(new BigDecimal(amount));
    }

    private BigDecimal sumOfExport(Page page, String column) {
        List<String> lines = vera.get(page.select("a[href*=.csv]").attr("href"))
                .body()
                .lines()
                .toList();
        int index = List.of(lines.getFirst().split(",")).indexOf(column);
        return lines.stream()
                .skip(1)
                .map(line -> new BigDecimal(line.split(",", -1)[index]))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
