package dev.refundfence.engine.batch;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.batch.FileChanges.Change;
import dev.refundfence.engine.batch.FileChanges.OlderLine;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.LineVerdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a checked correction with the batches that it replaces. Lines are matched by their key. A rejected line also matches a new
 * line that differs only in the key or in an export's payment ID, because fixing those changes the key. If such a match is ambiguous,
 * the older line counts as dropped, so that the approver sees it.
 *
 * <p>The constructor reads all lines, a chunk at a time and without locks. Only rejected lines stay in memory, up to a limit beyond which
 * they count as dropped.
 */
final class CorrectionComparison {

    private static final int LINES_PER_CHUNK = UnpaidLines.LINES_PER_CHUNK;
    private static final int MAX_REJECTED_TO_MATCH = 10_000;
    private static final String EXPORT_PREFIX = "export.";
    private static final List<String> ID_COLUMNS = List.of("payment_id", "provider_payment_id");

    private final Transactions transactions;
    private final BatchesRecord correction;
    private final List<BatchesRecord> olderVersions;

    private final Map<Long, Map<Integer, FoundLine.Position>> fixedLinesByBatch = new HashMap<>();
    private final Map<Long, Instant> lastUnpaidAtByBatch = new HashMap<>();
    private final Tally<Change> changed = new Tally<>();
    private final Tally<Change> tooLate = new Tally<>();
    private final Tally<OlderLine> dropped = new Tally<>();
    private final Map<String, Long> droppedMinorByCurrency = new TreeMap<>();
    private int addedLines;
    private int rejectedToMatch;
    // The numbers of the lines that count as added, but may turn out to be fixes.
    private final Set<Integer> addedLookalikes = new HashSet<>();

    /** Counts all items, and keeps the first. */
    private static final class Tally<T> {
        final List<T> first = new ArrayList<>();
        int count;

        void add(T item) {
            if (++count <= FileChanges.MAX_LISTED) {
                first.add(item);
            }
        }
    }

    /** Lines with the same {@linkplain #contentWithoutKey content}: the unpaid ones of an older batch, and the new ones of later versions. */
    private record Lookalikes(
            List<OlderLine> rejected, List<OlderLine> added, Map<@Nullable String, Long> batchByAddedKey) {

        /** Several versions may list the same fix. Returns whether the line was taken. */
        boolean offer(OlderLine line) {
            return added.size() < rejected.size()
                    && batchByAddedKey.computeIfAbsent(line.line().key(), first -> line.batchId()) == line.batchId()
                    && added.add(line);
        }
    }

    CorrectionComparison(Transactions transactions, BatchesRecord correction) {
        this.transactions = transactions;
        this.correction = correction;
        olderVersions = transactions.read(tx -> Corrections.readOlderVersions(tx, correction)).stream()
                .filter(Corrections::hasLinesThatMayBeOwed)
                .toList();
        Map<Long, Map<String, Lookalikes>> lookalikesByBatch = new TreeMap<>();
        List<Long> newerVersions = new ArrayList<>(List.of(correction.getId()));
        for (BatchesRecord older : olderVersions) {
            lookalikesByBatch.put(older.getId(), findMissingLines(older, newerVersions));
            newerVersions.add(older.getId());
        }
        for (int after = 0; after < correction.getLineCount(); after += LINES_PER_CHUNK) {
            compareChunk(after, lookalikesByBatch);
        }
        // The correction may lack a line that the version before it has fixed.
        for (int i = 0; i + 1 < olderVersions.size(); i++) {
            BatchesRecord version = olderVersions.get(i);
            List<BatchesRecord> earlier = olderVersions.subList(i + 1, olderVersions.size());
            if (earlier.stream()
                    .anyMatch(older -> !lookalikesByBatch
                            .getOrDefault(older.getId(), Map.of())
                            .isEmpty())) {
                for (int after = 0; after < version.getLineCount(); after += LINES_PER_CHUNK) {
                    matchChunk(version, earlier, after, lookalikesByBatch);
                }
            }
        }
        lookalikesByBatch.values().forEach(groups -> groups.values().forEach(this::match));
        transactions
                .read(tx -> Corrections.readReplacedVersionsInInbox(tx, correction))
                .forEach(this::matchLinesDroppedEarlier);
    }

    /** For example, the first correction lacks a line that had no key, and the second one has it. Its approver has already seen the drop. */
    private void matchLinesDroppedEarlier(BatchesRecord replaced) {
        Map<String, Lookalikes> byContent = findMissingLines(replaced, List.of(correction.getId()));
        for (int after = 0; !byContent.isEmpty() && after < correction.getLineCount(); after += LINES_PER_CHUNK) {
            List<BatchesRecord> earlier =
                    Stream.concat(olderVersions.stream(), Stream.of(replaced)).toList();
            matchChunk(correction, earlier, after, Map.of(replaced.getId(), byContent)).stream()
                    .filter(match -> match.isLookalike() && match.sameKey() == null)
                    .forEach(match -> addedLookalikes.add(match.line().line()));
        }
        byContent.values().forEach(this::match);
    }

    /** False while an older version is being checked, because its remaining lines would drop out unnoticed. */
    boolean isComplete() {
        return olderVersions.stream().allMatch(older -> older.getDigest() != null);
    }

    FileChanges summarize() {
        List<Money> amounts = droppedMinorByCurrency.entrySet().stream()
                .map(sum -> new Money(sum.getValue(), sum.getKey()))
                .toList();
        return new FileChanges(
                addedLines,
                new FileChanges.Changes(changed.count, List.copyOf(changed.first)),
                new FileChanges.Changes(tooLate.count, List.copyOf(tooLate.first)),
                new FileChanges.Dropped(dropped.count, amounts, List.copyOf(dropped.first)));
    }

    /** For each line of an older batch that was fixed under another key, the line that has fixed it. */
    Map<Integer, FoundLine.Position> fixedLines(long batchId) {
        return fixedLinesByBatch.getOrDefault(batchId, Map.of());
    }

    /** The latest {@link UnpaidLines.Unpaid#endedAt} of an older batch; null if it has no unpaid line. */
    @Nullable
    Instant lastUnpaidAt(long batchId) {
        return lastUnpaidAtByBatch.get(batchId);
    }

    /** Drops the unpaid lines whose key no newer version has. Those that may have been fixed under another key are returned instead. */
    private Map<String, Lookalikes> findMissingLines(BatchesRecord older, List<Long> newerVersions) {
        Map<String, Lookalikes> byContent = new LinkedHashMap<>();
        for (int after = 0; after < older.getLineCount(); after += LINES_PER_CHUNK) {
            List<UnpaidLines.Unpaid> unpaid = new UnpaidLines(transactions, older).readAfter(after);
            unpaid.forEach(line -> lastUnpaidAtByBatch.merge(
                    older.getId(), line.endedAt(), BinaryOperator.maxBy(Comparator.naturalOrder())));
            List<CheckedLine> lines =
                    unpaid.stream().map(UnpaidLines.Unpaid::line).toList();
            NewerFiles newer = transactions.read(tx -> NewerFiles.readVersions(tx, older, lines, newerVersions));
            for (CheckedLine line : lines) {
                if (newer.replace(line)) {
                    continue;
                }
                var missing = new OlderLine(older.getId(), BatchReports.toResult(older, line, null, Set.of()));
                boolean isUnusable =
                        line.verdict() == LineVerdict.REJECTED && line.checked().getProvider() == null;
                if ((isUnusable || older.getLineCount().equals(correction.getLineCount()))
                        && line.uploaded().getContentSince() != null
                        && ++rejectedToMatch <= MAX_REJECTED_TO_MATCH) {
                    byContent
                            .computeIfAbsent(
                                    isUnusable
                                            ? contentWithoutKey(older, missing.line())
                                            : contentInPlace(older, missing.line()),
                                    first -> new Lookalikes(new ArrayList<>(), new ArrayList<>(), new HashMap<>()))
                            .rejected()
                            .add(missing);
                } else {
                    drop(missing);
                }
            }
        }
        return byContent;
    }

    private void drop(OlderLine line) {
        if (olderVersions.stream().noneMatch(older -> older.getId() == line.batchId())) {
            return;
        }
        dropped.add(line);
        Money amount = line.line().amount();
        if (amount != null) {
            droppedMinorByCurrency.merge(
                    amount.currency(), amount.minor(), (sum, more) -> Math.min(sum + more, Money.MAX_MINOR));
        }
    }

    private void compareChunk(int after, Map<Long, Map<String, Lookalikes>> lookalikesByBatch) {
        for (Match match : matchChunk(correction, olderVersions, after, lookalikesByBatch)) {
            Listed before = match.sameKey();
            if (before == null) {
                addedLines++;
                if (match.isLookalike()) {
                    addedLookalikes.add(match.line().line());
                }
            } else if (differs(before, match)) {
                (isSubmitted(before.older().line()) ? tooLate : changed).add(new Change(before.older(), match.line()));
            }
        }
    }

    /** {@code sameKey} is null if no earlier version has the line's key. */
    private record Match(
            LineResult line,
            @Nullable String providerPaymentId,
            @Nullable Listed sameKey,
            boolean isLookalike) {}

    private record Listed(OlderLine older, @Nullable String providerPaymentId) {}

    /** Finds a version's lines in the earlier versions, and offers its new lines as fixes of their unpaid ones. */
    private List<Match> matchChunk(
            BatchesRecord version,
            List<BatchesRecord> earlier,
            int after,
            Map<Long, Map<String, Lookalikes>> lookalikesByBatch) {
        List<CheckedLine> lines =
                transactions.read(tx -> CheckedLine.readPage(tx, version.getId(), null, after, LINES_PER_CHUNK));
        List<String> keys =
                lines.stream().flatMap(line -> Stream.ofNullable(line.key())).toList();
        Map<Long, Map<String, Listed>> olderLinesByBatch = new HashMap<>();
        earlier.forEach(
                older -> olderLinesByBatch.put(older.getId(), transactions.read(tx -> readByKey(tx, older, keys))));

        List<Match> matches = new ArrayList<>();
        for (CheckedLine line : lines) {
            if (line.verdict() == LineVerdict.LEFT_OUT || line.verdict() == LineVerdict.DUPLICATE) {
                continue;
            }
            LineResult now = BatchReports.toResult(version, line, null, Set.of());
            Listed before = null;
            boolean isLookalike = false;
            // Oldest first: a line whose key an earlier version has is no fix of a later version's line.
            for (BatchesRecord older : earlier.reversed()) {
                Listed sameKey =
                        olderLinesByBatch.getOrDefault(older.getId(), Map.of()).get(line.key());
                if (sameKey != null
                        && (before == null
                                || isSubmitted(sameKey.older().line())
                                || !isSubmitted(before.older().line()))) {
                    before = sameKey;
                }
                Map<String, Lookalikes> byContent = lookalikesByBatch.getOrDefault(older.getId(), Map.of());
                if (before == null && !byContent.isEmpty()) {
                    isLookalike |= Stream.of(contentInPlace(version, now), contentWithoutKey(version, now))
                            .flatMap(content -> Stream.ofNullable(byContent.get(content)))
                            .anyMatch(group -> group.offer(new OlderLine(version.getId(), now)));
                }
            }
            matches.add(new Match(now, line.checked().getProviderPaymentId(), before, isLookalike));
        }
        return matches;
    }

    private static Map<String, Listed> readByKey(Tx tx, BatchesRecord older, List<String> keys) {
        List<CheckedLine> lines = CheckedLine.readFirstByKey(tx, older.getId(), keys);
        List<LineResult> results = BatchReports.toResults(tx, older, lines);
        Map<String, Listed> byKey = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).repeatsKey()) {
                byKey.put(
                        lines.get(i).key(),
                        new Listed(
                                new OlderLine(older.getId(), results.get(i)),
                                lines.get(i).checked().getProviderPaymentId()));
            }
        }
        return byKey;
    }

    private static boolean isSubmitted(LineResult line) {
        return switch (line.state()) {
            case null -> false;
            case FAILED, RETURNED, CANCELLED -> false;
            case READY, RUNNING, MANUAL_REVIEW, SUCCEEDED, PAID_ANOTHER_WAY -> true;
        };
    }

    private static boolean differs(Listed listed, Match match) {
        LineResult before = listed.older().line();
        LineResult now = match.line();
        return now.verdict() != LineVerdict.WITHDRAWN
                && now.verdict() != LineVerdict.ALREADY_REFUNDED
                && !(Objects.equals(before.paymentId(), now.paymentId())
                        && Objects.equals(listed.providerPaymentId(), match.providerPaymentId())
                        && Objects.equals(before.amount(), now.amount()));
    }

    /** Matches lines in the order of their files. If fewer lines were added than rejected, we cannot tell which of those were fixed. */
    private void match(Lookalikes group) {
        if (group.added().size() < group.rejected().size()) {
            group.rejected().forEach(this::drop);
            return;
        }
        for (int i = 0; i < group.rejected().size(); i++) {
            OlderLine before = group.rejected().get(i);
            OlderLine fix = group.added().get(i);
            LineResult now = fix.line();
            fixedLinesByBatch
                    .computeIfAbsent(before.batchId(), first -> new HashMap<>())
                    .put(before.line().line(), new FoundLine.Position(fix.batchId(), now.line()));
            if (fix.batchId() == correction.getId() && addedLookalikes.remove(now.line())) {
                addedLines--;
                changed.add(new Change(before, now));
            }
        }
    }

    /**
     * For a valid line whose key was mistyped. Anywhere but in the same row of an equally long file, a line with the same content may be the
     * customer's second ticket.
     */
    private static String contentInPlace(BatchesRecord batch, LineResult line) {
        return "%s %s %s %s of %s"
                .formatted(
                        contentWithoutKey(batch, line),
                        line.paymentId(),
                        line.amount(),
                        line.line(),
                        batch.getLineCount());
    }

    /** A hash of the line's cells, without its key. For an export, also without the payment's ID and the facts about the export's row. */
    private static String contentWithoutKey(BatchesRecord batch, LineResult line) {
        List<String> header = List.of(BatchRows.parseJson(batch.getHeader(), String[].class));
        Map<String, String> cells = new TreeMap<>();
        for (int i = 0; i < Math.min(header.size(), line.cells().size()); i++) {
            cells.put(header.get(i), line.cells().get(i));
        }
        cells.remove("operation_key");
        if (cells.containsKey(EXPORT_PREFIX + "line")) {
            // The order number may come from the same column as the ID.
            cells.values()
                    .removeAll(ID_COLUMNS.stream()
                            .flatMap(column -> Stream.ofNullable(cells.get(column)))
                            .toList());
            cells.keySet()
                    .removeIf(column -> column.startsWith(EXPORT_PREFIX)
                            && !List.of(EXPORT_PREFIX + "item", BatchLine.ROW_HASH_COLUMN)
                                    .contains(column));
        }
        cells.values().removeIf(String::isEmpty);
        return Sha256.hex(BatchRows.toJson(cells));
    }
}
