package dev.refundfence.engine.batch;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jooq.DSLContext;

/**
 * The key under which a line is asked for again after its refund has ended unpaid. For example, {@code ticket-7} fails, and is paid as
 * {@code ticket-7:again}. A successor follows from the key alone, so whoever checks that line again, in whichever file, arrives at the same
 * key, and one key is paid only once. Stored keys depend on this rule, so it must never change.
 */
final class SuccessorKeys {
    private static final String SUFFIX = ":again";

    private SuccessorKeys() {}

    static String after(String key) {
        return OperationKey.isValid(key + SUFFIX) ? key + SUFFIX : Sha256.hex(key) + SUFFIX;
    }

    /**
     * Whether the refund has failed or was cancelled with its whole batch, and so has a successor. One that somebody has cancelled or
     * rejected by itself has none, because the customer may have got a voucher. Nor has one that came back, because operators are asked to
     * contact its customer.
     */
    static boolean hasEndedUnpaid(RefundJobsRecord refund) {
        return refund.getState() == RefundState.FAILED
                || (refund.getState() == RefundState.CANCELLED
                        && StopReason.BATCH_CANCELLED.word().equals(refund.getFailureCode()));
    }

    /** For each key that is used, its refund; or if that has ended unpaid, the refund of its last successor that is used. */
    static Map<String, RefundJobsRecord> findLatest(DSLContext sql, String caller, List<String> keys) {
        return followSuccessors(sql, caller, Jobs.findAll(sql, caller, keys));
    }

    /** The same for keys whose own refunds are loaded already. */
    static Map<String, RefundJobsRecord> followSuccessors(
            DSLContext sql, String caller, Map<String, RefundJobsRecord> byKey) {
        Map<String, RefundJobsRecord> latest = new HashMap<>(byKey);
        List<String> successors = latest.values().stream()
                .filter(SuccessorKeys::hasEndedUnpaid)
                .map(refund -> after(refund.getOperationKey()))
                .toList();
        if (!successors.isEmpty()) {
            Map<String, RefundJobsRecord> later = findLatest(sql, caller, successors);
            latest.replaceAll(
                    (key, refund) -> hasEndedUnpaid(refund) ? later.getOrDefault(after(key), refund) : refund);
        }
        return latest;
    }
}
