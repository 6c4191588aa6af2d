package dev.refundfence.store.query;

import dev.refundfence.refund.Money;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.database.Transactions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Everything that operators did, from all tables that record it, newest first. Thread-safe. */
public final class AuditLog {

    private static final Comparator<Entry> NEWEST_FIRST =
            Comparator.comparing(Entry::at).thenComparingLong(Entry::id).reversed();

    private final Transactions transactions;

    public AuditLog(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * One action.
     *
     * @param id unique in the log; it says nothing about the order
     * @param action a stable word, listed in docs/desk.md
     * @param scope null unless it concerns one refund, as are {@code operationKey} and {@code amount}
     * @param amount what the action books, or else what was ordered
     * @param detail what was done, such as a resolution's word or a provider's name
     * @param reason the operator's own words, as is {@code evidence}
     */
    public record Entry(
            long id,
            Instant at,
            String operator,
            String action,
            @Nullable String scope,
            @Nullable String operationKey,
            @Nullable Money amount,
            @Nullable String detail,
            @Nullable String reason,
            @Nullable String evidence) {

        /** Where the page after this entry begins. */
        public PageCursor cursor() {
            return new PageCursor(at, id);
        }
    }

    /**
     * Selects entries. A null component selects all.
     *
     * @param from inclusive
     * @param until exclusive
     */
    public record Filter(
            @Nullable String operator,
            @Nullable String action,
            @Nullable String operationKey,
            @Nullable Instant from,
            @Nullable Instant until) {}

    /** At most {@code limit} entries. {@code after} is null for the first page. */
    public List<Entry> page(Filter filter, @Nullable PageCursor after, int limit) {
        return transactions.read(sql -> {
            List<Entry> entries = new ArrayList<>();
            List<String> scopes = filter.operationKey() == null ? List.of() : SearchText.scopes(sql);
            for (AuditSource source : AuditSource.ALL) {
                entries.addAll(source.page(sql, filter, scopes, after, limit));
            }
            return entries.stream().sorted(NEWEST_FIRST).limit(limit).toList();
        });
    }
}
