package dev.refundfence.engine.settlement;

import dev.refundfence.core.Money;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A settlement file compared with our records as they are at {@code madeAt}. Times are by the database's clock.
 *
 * @param since the start of the period in which each refund that we booked (recorded as paid) is expected in a settlement file
 * @param until the end of that period
 * @param periodFrom the start of the period that the file itself covers. If the file has no dates, this is when we recorded the earliest of
 *     its lines; null if we recorded none
 * @param periodUntil the end of that period; null if {@code periodFrom} is
 * @param open how many differences still need an operator or an answer from the provider; at zero the file is reconciled
 * @param totals by currency, in alphabetical order
 * @param counts of each kind of difference that occurs, the most urgent first
 * @param differences the most urgent kind first; of a very long list only a part, see {@link Count#notListed}
 * @param refundsBeforeSince refunds of the file that were left out, because they are older than an explicitly requested start
 * @param bookedAfterLastRow our refunds that were booked shortly after {@code until} (within the provider's reporting delay) and are in no
 *     file; many of them suggest that the file is cut off
 * @param amountsNotCompared refunds that the file has only in another currency than our records
 */
public record Statement(
        SettlementFile file,
        Instant madeAt,
        Instant since,
        Instant until,
        @Nullable Instant periodFrom,
        @Nullable Instant periodUntil,
        long open,
        List<Total> totals,
        List<Count> counts,
        List<Difference> differences,
        long refundsBeforeSince,
        long bookedAfterLastRow,
        long amountsNotCompared) {

    /** How many of our refunds no file lists, although that is no open difference, because they are too recent or too old. */
    public long countInNoFile() {
        return countOf(DifferenceKind.NOT_YET) + countOf(DifferenceKind.BEFORE_PERIOD);
    }

    long countOf(DifferenceKind kind) {
        return counts.stream()
                .filter(count -> count.name() == kind)
                .mapToLong(Count::count)
                .sum();
    }

    /** A number of refunds, and their amount in minor units. */
    public record Sum(long count, long minor) {

        static final Sum ZERO = new Sum(0, 0);

        Sum plus(Sum other) {
            return new Sum(count + other.count, minor + other.minor);
        }
    }

    /**
     * The sums of one currency. "In books" means in our list of money movements: the refunds and returns that the file names, plus those that occurred in the file's period and that no file names. {@code carriedOver} are refunds from before that period that no file names; they are in no other sum.
     */
    public record Total(
            String currency,
            Sum refundedInFile,
            Sum refundedInBooks,
            Sum cameBackInFile,
            Sum cameBackInBooks,
            Sum carriedOver) {}

    /**
     * How many differences of one kind the statement has, with the title and advice that operators see for that kind.
     *
     * @param notListed how many of them {@link Statement#differences} leaves out
     */
    public record Count(DifferenceKind name, String title, String advice, long count, long open, long notListed) {}

    /**
     * A difference about one refund, or about one dispute, whose id is then the {@code providerRefundId}.
     *
     * @param open false if an operator has explained it, the provider still has time to report it, or it is a return that we recorded too
     * @param digest changes with the facts of the difference, so that an explanation lapses when they change
     * @param isReturn true if we recorded that the refund's money came back (a return), and no settlement file shows that
     * @param line the refund's row in the file; null if the file does not have it
     * @param inFile the amount on that row; null if {@code line} is
     * @param providerPaymentId the payment that the file names; null if it names none
     * @param inBooks the refund or dispute in our records; null if they do not have it
     * @param explanation null unless a person has explained it
     */
    public record Difference(
            DifferenceKind name,
            boolean open,
            String providerRefundId,
            String digest,
            boolean isReturn,
            @Nullable Long line,
            @Nullable Money inFile,
            @Nullable String providerPaymentId,
            @Nullable InBooks inBooks,
            @Nullable Explanation explanation) {

        Difference explainedBy(@Nullable Explanation given) {
            return given == null
                    ? this
                    : new Difference(
                            name,
                            false,
                            providerRefundId,
                            digest,
                            isReturn,
                            line,
                            inFile,
                            providerPaymentId,
                            inBooks,
                            given);
        }
    }

    /** A refund in our records. {@code operationKey} is null if we did not send it, as for a refund in the provider's dashboard. */
    public record InBooks(String caller, @Nullable String operationKey, String paymentId, String state, Money amount) {}

    public record Explanation(String by, String reason, Instant at) {}
}
