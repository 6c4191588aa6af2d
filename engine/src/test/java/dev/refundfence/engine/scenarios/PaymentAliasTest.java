package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.db.Scope;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
@Tag("slow")
class PaymentAliasTest extends PaymentWithAPast {

    @Test
    void search_hides_payments_that_the_operator_is_not_allowed_to_see() {
        ask("first", 1_000, payment(charge, null));
        ask("second", 2_000, payment(charge, null));

        assertThat(found(charge.toUpperCase(Locale.ROOT))).containsExactly(id);
        assertThat(store.engine.refundSearch.paymentsMatchingText(Scope.of(Set.of("outlet")), charge))
                .isEmpty();
    }

    private static List<String> found(String text) {
        return store.engine.refundSearch.paymentsMatchingText(Scope.ALL, text).stream()
                .map(stored -> stored.payment().paymentId())
                .toList();
    }
}
