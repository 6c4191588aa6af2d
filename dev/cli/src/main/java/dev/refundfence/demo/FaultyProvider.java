package dev.refundfence.demo;

import dev.refundfence.demo.ExampleFile.ShopPayment;
import java.util.List;
import java.util.Map;

/** The payment provider of the demo. It captures payments, fails on request, and reports which refunds it has really paid. */
interface FaultyProvider {

    /** Captures the payment at the provider. Idempotent. */
    void capture(ShopPayment payment);

    /** Whether the provider supports looking up a refund's status. */
    default boolean hasLookup() {
        return true;
    }

    /** Makes the provider fail as these scenarios say, in place of any earlier ones. */
    void setFaultScenarios(List<FaultScenario> scenarios);

    /** How often each fault was injected, in the order of the scenarios. */
    List<Long> injectionCounts();

    /** Totals by payment id the refunds that were paid, without those that the bank returned. */
    Map<String, RefundTotal> paidByPayment(List<ShopPayment> payments);

    /** Totals by payment id the refunds that were paid, and then returned by the bank. */
    Map<String, RefundTotal> returnedByPayment(List<ShopPayment> payments);
}
