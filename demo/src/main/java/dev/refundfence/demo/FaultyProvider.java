package dev.refundfence.demo;

import dev.refundfence.demo.ShopFiles.PaidOrder;
import java.util.List;
import java.util.Map;

/** Who takes the shop's payments in the demonstration, does wrong on request, and says in the end what really moved. */
interface FaultyProvider {

    /** Takes an order's money, before anything is refunded. Doing it again changes nothing. */
    void take(PaidOrder order);

    /** From now on it does all of that wrong, and nothing else. */
    void misbehave(List<Trouble> programme);

    /** How often it did each fault of the programme, in their order. */
    List<Long> misdeeds();

    /** Refunds whose money moved and stayed where it went, by payment. */
    Map<String, Sum> movedByPayment(List<PaidOrder> orders);

    /** Refunds whose money moved and came back, by payment. */
    Map<String, Sum> returnedByPayment(List<PaidOrder> orders);
}
