package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;

/** Goes round the refunds that are held or in review, and that the dispatcher therefore does not visit. Takes no lock. Thread-safe. */
public final class NeverDueRefunds {

    private final Transactions transactions;
    private final WaitingRefunds.GroupScans scans = new WaitingRefunds.GroupScans(
            group -> group.waitsFor() instanceof WaitsFor.Held || group.waitsFor() instanceof WaitsFor.Review);

    public NeverDueRefunds(Transactions transactions) {
        this.transactions = transactions;
    }

    /** The next refunds, without reason and metadata: at most {@code limit} for each provider and cause of waiting. */
    public List<ValidRefundRequest> next(int limit) {
        return transactions.read(sql -> sql.selectFrom(REFUND_JOBS)
                .where(REFUND_JOBS.ID.in(scans.next(sql, REFUND_JOBS.WAKE_AT.isNull(), limit)))
                .fetch(row -> new ValidRefundRequest(
                        Jobs.key(row),
                        row.getPaymentId(),
                        new Money(row.getAmountMinor(), row.getCurrency()),
                        ValidRefundRequest.Extras.NONE)));
    }
}
