package dev.refundfence.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.evidence.StoreOutcome;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.WriteResult;
import java.util.Locale;
import java.util.function.Consumer;

/** Converts any result from the engine to a code, such as {@code already_applied}. */
public final class ResultCode {
    private ResultCode() {}

    public static String of(Object result) {
        return switch (result) {
            case ClaimResult claim -> claim.result().word();
            case WriteResult write -> write.result().word();
            case BeginCallResult.Superseded stale -> "superseded";
            case BeginCallResult.AlreadySent copy -> "already_sent";
            case BeginCallResult.Rejected rejected -> rejected.reason().word();
            case ResolutionResult.Applied applied when applied.alreadyApplied() -> "already_applied";
            case StoreOutcome stored -> stored.name().toLowerCase(Locale.ROOT);
            default ->
                result.getClass()
                        .getSimpleName()
                        .replaceAll("(?<=[a-z])(?=[A-Z])", "_")
                        .toLowerCase(Locale.ROOT);
        };
    }

    /** Asserts that begin-call rejected the call for this reason. Ignores the note. */
    public static Consumer<BeginCallResult> stoppedBy(StopReason reason) {
        return result -> assertThat(result)
                .isInstanceOfSatisfying(
                        BeginCallResult.Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(reason));
    }
}
