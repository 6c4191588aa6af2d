package com.example.shop;

import static dev.refundfence.refund.RefusalCode.SIGNATURE_INVALID;
import static dev.refundfence.refund.RefusalCode.SIGNATURE_MISSING;
import static java.lang.System.Logger.Level.WARNING;

import dev.refundfence.workflow.contract.Acceptance;
import dev.refundfence.workflow.contract.RefundClient;
import dev.refundfence.workflow.contract.RefundOrder;
import java.sql.Connection;
import java.sql.SQLException;

/** How a shop gives money back. Kill it at any line and run it again: no refund is lost, and none is paid twice. */
public final class Refunds {

    /**
     * Decides, in the transaction that takes the goods back. The refund's key is made here, once, and it is committed before anybody is asked.
     */
    public static void decide(Connection shop, String returnId, String paymentId, long amountMinor)
            throws SQLException {
        Decisions.add(shop, order("return-" + returnId, paymentId, amountMinor));
    }

    /** Asks for every decision that has no answer yet. */
    public static void askForAll(Connection shop, RefundClient refunds) throws SQLException {
        for (RefundOrder order : Decisions.withoutAnswer(shop)) {
            Acceptance answer = refunds.request(order);
            if (answer instanceof Acceptance.Refused refused && refused.code().isTemporary()) {
                leaveOpen(order, refused);
            } else {
                Decisions.note(shop, order.operationKey(), words(answer));
            }
        }
    }

    /** The payment is not registered yet, today's limit is reached, ...: the next pass asks again, with the same key. */
    private static void leaveOpen(RefundOrder order, Acceptance.Refused refused) {
        String why = order.operationKey() + " is not accepted yet: " + refused.message();
        if (refused.code() == SIGNATURE_INVALID || refused.code() == SIGNATURE_MISSING) {
            throw new IllegalStateException(why); // our name or secret is wrong, so every other order would fail too
        }
        System.getLogger("refunds").log(WARNING, why);
    }

    private static String words(Acceptance answer) {
        return switch (answer) {
            case Acceptance.Accepted accepted -> "accepted";
            // Asked for before: by us, without noting the answer, or by an operator, who may have withdrawn it since.
            case Acceptance.AlreadyAccepted before -> before.state().equals("cancelled") ? "cancelled" : "accepted";
            case Acceptance.Refused refused -> refused.code().word(); // more than is left, payment disputed, ...
            case Acceptance.Conflict conflict -> "conflict"; // a mistake of ours: the key was used for another refund
        };
    }

    static RefundOrder order(String operationKey, String paymentId, long amountMinor) {
        return RefundOrder.of("shop", operationKey, paymentId, amountMinor, "TWD");
    }
}
