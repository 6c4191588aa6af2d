package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator who is limited to the caller {@code outlet} reaches no payment of {@code shop}, even with its ids. */
@Tag("service")
@Tag("slow")
class LimitedOperatorTest extends PaymentWithAPast {

    private static final Scope OUTLET = Scope.of(Set.of("outlet"));

    @Test
    void operator_restricted_to_one_caller_cannot_register_another_callers_payment() {
        register();
        var request = new ValidPaymentRequest(new Caller("outlet"), charge, at(charge), null);
        assertThat(registrations.lookUpAndRegister(Scope.ALL, request, "ann"))
                .isInstanceOf(RegistrationResult.AlreadyRegistered.class);
        captured += 1_000;

        assertRejectedWhole(
                () -> registrations.lookUpAndRegister(OUTLET, request, "ann"),
                RejectionCode.PAYMENT_CONFLICT,
                "another caller");
    }

    @Test
    void operator_restricted_to_one_caller_cannot_view_another_callers_payment() {
        register();
        var payment = new Subject.OfPayment(SHOP, id);
        assertThat(store.resolutions.reviewState(Scope.ALL, payment)).isNotNull();

        assertThat(store.resolutions.reviewState(OUTLET, payment)).isNull();
    }
}
