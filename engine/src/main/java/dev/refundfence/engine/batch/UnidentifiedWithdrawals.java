package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.BatchLinesRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.LineVerdict;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Record;
import org.jooq.Records;
import org.jooq.Result;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Lines that were withdrawn or marked as handled, although their payment was never found. For example, a customer's ID is mistyped, she takes a voucher, and a
 * clerk then corrects the ID. That changes an export's key too, so only the row's other cells show that it is the same refund.
 */
final class UnidentifiedWithdrawals {

    private static final Duration LOOK_BACK = Duration.ofDays(30);

    private UnidentifiedWithdrawals() {}

    /**
     * By line, how many such keys of other batches it resembles; the line then gets {@link LineWarning#LINE_WITHDRAWN}. The other lines of a
     * withdrawn line's own file resemble none.
     */
    static Map<Integer, Integer> countLookalikes(Tx tx, BatchesRecord batch, List<BatchLinesRecord> lines) {
        List<Long> versions = Corrections.readEarlierIds(tx, batch);
        List<String> keys = lines.stream()
                .flatMap(line -> Stream.ofNullable(line.getOperationKey()))
                .toList();
        Map<Integer, Set<String>> withdrawnKeysByLine = new HashMap<>();
        readByBatch(tx, batch, versions).forEach((otherId, withdrawn) -> {
            BatchesRecord other = tx.fetchSingle(BATCHES, BATCHES.ID.eq(otherId));
            Map<String, Set<String>> keysByTrait = new HashMap<>();
            for (BatchLinesRecord line : withdrawn) {
                traits(other, line, versions.contains(otherId))
                        .forEach(trait -> keysByTrait
                                .computeIfAbsent(trait, _ -> new HashSet<>())
                                .add(Objects.requireNonNullElse(
                                        line.getOperationKey(), otherId + " " + line.getLine())));
            }
            Set<String> listedThere = tx.selectDistinct(BATCH_LINES.OPERATION_KEY)
                    .from(BATCH_LINES.forceIndex("ix_batch_lines_key"))
                    .where(BATCH_LINES.BATCH_ID.eq(otherId), BATCH_LINES.OPERATION_KEY.in(keys))
                    .fetchSet(BATCH_LINES.OPERATION_KEY);
            for (BatchLinesRecord line : lines) {
                if (!listedThere.contains(line.getOperationKey())) {
                    traits(batch, line, true)
                            .forEach(trait -> withdrawnKeysByLine
                                    .computeIfAbsent(line.getLine(), _ -> new HashSet<>())
                                    .addAll(keysByTrait.getOrDefault(trait, Set.of())));
                }
            }
        });
        Map<Integer, Integer> counts = new HashMap<>();
        withdrawnKeysByLine.forEach((line, withdrawnKeys) -> counts.put(line, withdrawnKeys.size()));
        return counts;
    }

    /**
     * For a line without a payment, a submitted line of a newer batch that resembles it, and so may have paid its customer. Null if there is
     * none. The newer batches are scanned, so call this for a single line only.
     */
    static FoundLine.@Nullable Position findSubmittedLookalike(Tx tx, BatchesRecord batch, BatchLinesRecord line) {
        Condition resembles = hashOf(batch, line)
                .filter(hash -> !hash.isEmpty())
                .map(hash -> BATCH_LINES.CELLS.contains('"' + hash + '"'))
                .findAny()
                .orElse(DSL.falseCondition());
        if (line.getOrderNumber() != null || line.getCustomer() != null) {
            resembles = resembles.or(BATCH_LINES
                    .ORDER_NUMBER
                    .isNotDistinctFrom(line.getOrderNumber())
                    .and(BATCH_LINES.CUSTOMER.isNotDistinctFrom(line.getCustomer())));
        }
        var own = BATCH_LINES.as("own");
        return tx.select(BATCH_LINES.BATCH_ID, BATCH_LINES.LINE)
                .from(BATCHES.forceIndex("ix_batches_caller"))
                .straightJoin(BATCH_LINES.forceIndex("PRIMARY"))
                .on(BATCH_LINES.BATCH_ID.eq(BATCHES.ID))
                .straightJoin(BATCH_VERDICTS.forceIndex("PRIMARY"))
                .on(BATCH_LINES.BATCH_ID.eq(BATCH_VERDICTS.BATCH_ID), BATCH_LINES.LINE.eq(BATCH_VERDICTS.LINE))
                .where(
                        BATCHES.CALLER.eq(batch.getCaller()),
                        BATCHES.ID.gt(batch.getId()),
                        BATCHES.STARTED_AT.isNotNull())
                .and(BATCHES.CREATED_AT.lt(batch.getCreatedAt().plus(LOOK_BACK)))
                .and(resembles)
                .and(BATCH_VERDICTS.VERDICT.in(LineVerdict.READY, LineVerdict.NEEDS_CONFIRMATION))
                .andNotExists(DSL.selectOne()
                        .from(own.forceIndex("ix_batch_lines_key"))
                        .where(own.OPERATION_KEY.eq(BATCH_LINES.OPERATION_KEY), own.BATCH_ID.eq(batch.getId())))
                .limit(1)
                .fetchOne(Records.mapping(FoundLine.Position::new));
    }

    /** From the earlier versions of this batch, and the caller's other recent batches. */
    private static Map<Long, Result<BatchLinesRecord>> readByBatch(Tx tx, BatchesRecord batch, List<Long> versions) {
        Condition isNear = DSL.and(
                BATCHES.CALLER.eq(batch.getCaller()),
                BATCHES.ID.ne(batch.getId()),
                BATCHES.ID
                        .in(versions)
                        .or(BATCHES.CREATED_AT.gt(batch.getCreatedAt().minus(LOOK_BACK))));
        Condition isHandled = BATCHES.HANDLED_UNTIL.isNotNull().and(BATCH_VERDICTS.HANDLED_AT.isNotNull());
        return tx.fetch(selectUnidentified(isNear, LineVerdict.WITHDRAWN)
                        .unionAll(selectUnidentified(isNear.and(isHandled), LineVerdict.REJECTED)))
                .into(BATCH_LINES)
                .intoGroups(BATCH_LINES.BATCH_ID);
    }

    private static Select<Record> selectUnidentified(Condition whichBatches, LineVerdict verdict) {
        var sameKey = BATCH_VERDICTS.as("same_key");
        return DSL.select(BATCH_LINES.fields())
                .from(BATCHES.forceIndex("ix_batches_caller"))
                .straightJoin(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_verdict"))
                .on(BATCH_VERDICTS.BATCH_ID.eq(BATCHES.ID), BATCH_VERDICTS.VERDICT.eq(verdict))
                .straightJoin(BATCH_LINES.forceIndex("PRIMARY"))
                .on(BATCH_LINES.BATCH_ID.eq(BATCH_VERDICTS.BATCH_ID), BATCH_LINES.LINE.eq(BATCH_VERDICTS.LINE))
                .where(whichBatches)
                .andNotExists(DSL.selectOne()
                        .from(sameKey.forceIndex("ix_batch_verdicts_refund_key"))
                        .where(sameKey.REFUND_KEY.eq(BATCH_VERDICTS.REFUND_KEY), sameKey.PROVIDER.isNotNull()));
    }

    /** The line's order and customer, and the hash of an export's other text. All rows of a bare list of IDs have the empty hash. */
    private static Stream<String> traits(BatchesRecord batch, BatchLinesRecord line, boolean includesEmptyHash) {
        return Stream.concat(
                Stream.ofNullable(FoundLine.nameOf(line.getOrderNumber(), line.getCustomer())),
                hashOf(batch, line).filter(text -> includesEmptyHash || !text.isEmpty()));
    }

    private static Stream<String> hashOf(BatchesRecord batch, BatchLinesRecord line) {
        int column =
                List.of(BatchRows.parseJson(batch.getHeader(), String[].class)).indexOf(BatchLine.ROW_HASH_COLUMN);
        return column < 0 || line.getContentSince() == null
                ? Stream.empty()
                : Stream.of(BatchRows.parseJson(line.getCells(), String[].class))
                        .skip(column)
                        .limit(1);
    }
}
