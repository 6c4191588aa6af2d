package dev.refundfence.ledger;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;

/** Refuses to start with a fault plan that would be ignored. Fault injection is in the module {@code ledger-faults}. */
@Component
class FaultPlanCheck {

    FaultPlanCheck(@Value("${ledger.faults.plan:}") String plan, Environment environment) {
        if (plan.isBlank()) {
            return;
        }
        if (!environment.matchesProfiles("dev", "test")) {
            throw StartRefused.faultPlan("is set, and faults exist only in the profiles dev and test");
        }
        if (!ClassUtils.isPresent("dev.refundfence.ledger.fault.FaultPlan", null)) {
            throw StartRefused.faultPlan("is set, but the production jar has no fault injection");
        }
    }
}
