package dev.refundfence.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.provider.Dispute;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class PaymentQueriesTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @Test
    void only_owning_caller_sees_payment_totals() {
        String payment = store.payment();
        store.disputes.reportLoss(StoreFixture.SHOP, payment, "cb-1", 700L, false);
        store.disputes.reportLoss(StoreFixture.SHOP, payment, "cb-2", 50L, false);
        new ReviewFixture(store).dispute(payment, Dispute.Status.OPEN);
        PaymentQueries queries = store.engine.paymentQueries;

        PaymentQueries.Details details = queries.details(Scope.ALL, "shop", payment);

        assertThat(details.stored().externalMinor()).isEqualTo(750L);
        assertThat(details.disputes())
                .extracting(report -> report.amount().minor())
                .containsExactly(1_500L);
        assertThat(queries.details(Scope.ALL, "another", payment)).isNull();
    }
}
