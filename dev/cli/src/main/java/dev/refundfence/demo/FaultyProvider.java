package dev.refundfence.demo;

import dev.refundfence.demo.ExampleFile.ShopPayment;
import java.util.List;
import java.util.Map;

/** The demo's provider. It captures payments, injects faults and reports which money really moved. */
interface FaultyProvider {

    /** Captures the payment at the provider. Idempotent. */
    void capture(ShopPayment order);

    /** Whether the provider can be asked what became of a refund. */
    default boolean hasLookUp() {
        return true;
    }

    /** Whether the provider accepts an idempotency key with each refund. */
    default boolean hasIdempotencyKeys() {
        return true;
    }

    /** Replaces the active faults. */
    void inject(List<FaultScenario> scenarios);

    /** How often each fault was injected, in the order of the scenarios. */
    List<Long> injectionCounts();

    /** Paid refunds that were not returned, by payment. */
    Map<String, RefundTotal> paidByPayment(List<ShopPayment> orders);

    /** Returned refunds, by payment. */
    Map<String, RefundTotal> returnedByPayment(List<ShopPayment> orders);
}
