package dev.refundfence.app.desk.page;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.batch.LineSearch.Origin;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.review.Reviews.OpenReview;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names under which a list shows refunds. An export's keys are hashes, so a batch's refund is named by its line's order number and
 * customer, as in {@code #1001 · jane@example.com}. A name may be personal data, so keep it out of logs and URLs.
 */
public record RefundNames(Map<RefundKey, Origin> origins) {

    public static RefundNames ofRefunds(Scope scope, LineSearch lines, List<Refund> refunds) {
        return new RefundNames(
                lines.origins(scope, refunds.stream().map(Refund::key).toList()));
    }

    public static RefundNames ofInboxEntries(Scope scope, LineSearch lines, List<OpenReview> items) {
        return new RefundNames(lines.origins(
                scope,
                items.stream()
                        .flatMap(item ->
                                Stream.ofNullable(item.operationKey()).map(key -> refundKey(item.caller(), key)))
                        .toList()));
    }

    /** Null if there is no key, or the refund has neither an order number nor a customer. Lists then show the key. */
    public @Nullable String find(String caller, @Nullable String operationKey) {
        Origin origin = operationKey == null ? null : origins.get(refundKey(caller, operationKey));
        return origin == null ? null : origin.name();
    }

    private static RefundKey refundKey(String caller, String operationKey) {
        return new RefundKey(new Caller(caller), new OperationKey(operationKey));
    }
}
