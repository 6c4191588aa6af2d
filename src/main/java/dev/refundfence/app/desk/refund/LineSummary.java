package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.engine.batch.FoundLine;
import dev.refundfence.engine.batch.FoundLine.Status;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a {@link RefundSummary} is for a refund, for batch lines that have none. In the current user's language. */
public record LineSummary(String where, String when, String nextStep) {

    /** The line's status must not be {@code REQUESTED}. */
    public static LineSummary of(FoundLine found, CurrentUser user) {
        return of(found.status(), List.of(found), user);
    }

    /** For a line with a wrong payment ID, which another file may have paid under the right one. */
    public static LineSummary ofPossiblyFixed() {
        return new LineSummary(
                message("line_where.replaced"), message("line_when.replaced"), message("line_next.possibly_fixed"));
    }

    /** One answer about the sum of a payment's waiting lines; null if there are none. */
    public static @Nullable LineSummary ofWaiting(List<FoundLine> waiting, CurrentUser user) {
        boolean isPaused = waiting.stream().anyMatch(found -> found.status() == Status.PAUSED);
        return waiting.isEmpty() ? null : of(isPaused ? Status.PAUSED : Status.WAITING, waiting, user);
    }

    private static LineSummary of(Status status, List<FoundLine> lines, CurrentUser user) {
        String sum = user.sums(lines.stream()
                .flatMap(found -> Stream.ofNullable(found.line().amount()))
                .toList());
        boolean awaitsRecovery = status == Status.WAITING && user.inRecoveryMode();
        String word = (awaitsRecovery ? Status.PAUSED : status).word();
        return new LineSummary(
                message("line_where." + word, sum),
                message("line_when." + word),
                awaitsRecovery ? message("next.end_recovery_mode") : message("line_next." + word));
    }
}
