package dev.refundfence.demo;

import dev.refundfence.demo.ShopFiles.PaidOrder;
import java.util.List;
import java.util.Map;

/** The demo's provider. It captures payments, injects faults and reports which money really moved. */
interface FaultyProvider {

    /** Captures an order's payment. Idempotent. */
    void take(PaidOrder order);

    /** Whether it can be asked for a refund. */
    default boolean hasLookUp() {
        return true;
    }

    /** Whether it takes a key with each refund. */
    default boolean takesKeys() {
        return true;
    }

    /** Replaces the active faults. */
    void inject(List<Scenario> scenarios);

    /** How often each fault was injected, in the order of the scenarios. */
    List<Long> injectionCounts();

    /** Paid refunds that were not returned, by payment. */
    Map<String, Sum> movedByPayment(List<PaidOrder> orders);

    /** Returned refunds, by payment. */
    Map<String, Sum> returnedByPayment(List<PaidOrder> orders);
}
