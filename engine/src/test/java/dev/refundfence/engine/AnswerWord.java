package dev.refundfence.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.fence.FencedCalls;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.types.BeginAnswer;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.WriteAnswer;
import java.util.Locale;
import java.util.function.Consumer;

/** Converts any result of the store to a code, such as {@code already_applied}. */
public final class AnswerWord {
    private AnswerWord() {}

    public static String of(Object answer) {
        return switch (answer) {
            case ClaimAnswer claim -> claim.result().word();
            case WriteAnswer write -> write.result().word();
            case BeginAnswer.Superseded stale -> "superseded";
            case BeginAnswer.AlreadyBegun copy -> "already_begun";
            case BeginAnswer.Refused refused -> refused.reason().word();
            case ResolutionAnswer.Applied applied when applied.alreadyApplied() -> "already_applied";
            case FencedCalls.StoreOutcome stored -> stored.name().toLowerCase(Locale.ROOT);
            default ->
                answer.getClass()
                        .getSimpleName()
                        .replaceAll("(?<=[a-z])(?=[A-Z])", "_")
                        .toLowerCase(Locale.ROOT);
        };
    }

    /** Asserts that begin-call has refused for this reason, whatever its note says. */
    public static Consumer<BeginAnswer> stoppedBy(StopReason reason) {
        return answer -> assertThat(answer)
                .isInstanceOfSatisfying(
                        BeginAnswer.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }
}
