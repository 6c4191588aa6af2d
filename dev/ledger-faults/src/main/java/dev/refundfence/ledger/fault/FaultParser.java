package dev.refundfence.ledger.fault;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.StrictJson;
import dev.refundfence.ledger.fault.FaultKind.Moment;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates one fault of a plan, so that a mistake is refused instead of silently injecting nothing. */
final class FaultParser {

    private static final long MAX_MS = 3_600_000;
    private static final long MAX_AMOUNT = 1_000_000_000_000_000L;

    private final FaultBody body;
    private final String path;

    /** {@code path} is the fault's place in the plan, such as {@code faults[0]}, for error messages. */
    FaultParser(FaultBody body, String path) {
        this.body = body;
        this.path = path;
    }

    /**
     * @param seed the seed of this fault's random choices
     * @throws ProblemException that names the field and what it must be
     */
    Fault parse(long seed) {
        FaultKind kind = Stream.of(FaultKind.values())
                .filter(known -> known.word().equals(body.kind()))
                .findFirst()
                .orElseThrow(() -> invalid("do", "one of " + String.join(", ", FaultKind.words())));
        Moment moment = switch (Objects.requireNonNullElse(body.on(), "refund")) {
            case "refund" -> kind.inRefunds;
            case "look_up" -> kind.inLookUps;
            default -> throw invalid("on", "refund (the default) or look_up");
        };
        if (moment == null) {
            throw invalid("on", "left out: " + kind.word() + " applies only to refunds");
        }
        checkSelection();
        checkOptions(kind);
        return new Fault(kind, moment, body, seed);
    }

    private void checkSelection() {
        List<@Nullable Object> selectors =
                Arrays.asList(body.forKey(), body.forRefTx(), body.probability(), body.every());
        if (selectors.stream().filter(Objects::nonNull).count() != 1) {
            throw StrictJson.invalid(path + " must have exactly one of for_key, for_ref_tx, probability and every");
        }
        if (body.forKey() != null) {
            StrictJson.name(path + ".for_key", body.forKey());
        }
        if (body.forRefTx() != null) {
            StrictJson.name(path + ".for_ref_tx", body.forRefTx());
        }
        if (body.probability() != null && !(body.probability() > 0 && body.probability() <= 1)) {
            throw invalid("probability", "above 0 and at most 1");
        }
        if (body.every() != null && "look_up".equals(body.on())) {
            throw invalid("every", "left out on look_up, where nothing is executed");
        }
        checkRange("every", body.every(), 1, Long.MAX_VALUE);
        checkRange("times", body.times(), 1, Long.MAX_VALUE);
    }

    private void checkOptions(FaultKind kind) {
        checkAllowed("ms", body.ms(), kind, kind.allowsMs());
        checkAllowed("end", body.end(), kind, kind == FaultKind.PEND);
        checkAllowed("by_minor", body.byMinor(), kind, kind == FaultKind.WRONG_AMOUNT);
        if (kind.needsMs() && body.ms() == null) {
            throw invalid("ms", "given: how many milliseconds");
        }
        checkRange("ms", body.ms(), 0, MAX_MS);
        checkRange("by_minor", body.byMinor(), -MAX_AMOUNT, MAX_AMOUNT);
        if (body.end() != null && !Set.of("ok", "failed").contains(body.end())) {
            throw invalid("end", "ok or failed");
        }
    }

    private void checkAllowed(String field, @Nullable Object value, FaultKind kind, boolean isAllowed) {
        if (value != null && !isAllowed) {
            throw invalid(field, "left out: " + kind.word() + " has none");
        }
    }

    private void checkRange(String field, @Nullable Long value, long min, long max) {
        if (value != null && (value < min || value > max)) {
            throw invalid(field, min + (max == Long.MAX_VALUE ? " or more" : " to " + max));
        }
    }

    private ProblemException invalid(String field, String mustBe) {
        return StrictJson.invalid("the field " + path + "." + field + " must be " + mustBe);
    }
}
