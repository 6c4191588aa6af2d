package dev.refundfence.ledger.fault;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.StrictJson;
import dev.refundfence.ledger.fault.FaultKind.InjectionPoint;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates one item of the list of faults to inject (the plan), so that a mistake is rejected instead of silently injecting nothing. */
final class FaultParser {

    private static final long MAX_MS = 3_600_000;
    private static final long MAX_AMOUNT = 1_000_000_000_000_000L;

    private final FaultSpec spec;
    private final String path;

    /** {@code path} is the fault's place in the plan, such as {@code faults[0]}, for error messages. */
    FaultParser(FaultSpec spec, String path) {
        this.spec = spec;
        this.path = path;
    }

    /**
     * Throws a {@link ProblemException} that names the invalid field and what it must be. {@code seed} drives the fault's random choices.
     */
    Fault parse(long seed) {
        FaultKind kind = Stream.of(FaultKind.values())
                .filter(known -> known.jsonName().equals(spec.kind()))
                .findFirst()
                .orElseThrow(() -> invalid("do", "one of " + String.join(", ", FaultKind.jsonNames())));
        InjectionPoint point = switch (Objects.requireNonNullElse(spec.on(), "refund")) {
            case "refund" -> kind.refundInjectionPoint;
            case "lookup" -> kind.lookupInjectionPoint;
            default -> throw invalid("on", "refund (the default) or lookup");
        };
        if (point == null) {
            throw invalid("on", "left out: " + kind.jsonName() + " applies only to refunds");
        }
        checkRequestSelectors();
        checkOptions(kind);
        return new Fault(kind, point, spec, seed);
    }

    private void checkRequestSelectors() {
        List<@Nullable Object> selectors =
                Arrays.asList(spec.forKey(), spec.forRefTx(), spec.probability(), spec.every());
        if (selectors.stream().filter(Objects::nonNull).count() != 1) {
            throw StrictJson.invalid(path + " must have exactly one of for_key, for_ref_tx, probability and every");
        }
        if (spec.forKey() != null) {
            StrictJson.requireKeyFormat(path + ".for_key", spec.forKey());
        }
        if (spec.forRefTx() != null) {
            StrictJson.requireKeyFormat(path + ".for_ref_tx", spec.forRefTx());
        }
        if (spec.probability() != null && !(spec.probability() > 0 && spec.probability() <= 1)) {
            throw invalid("probability", "above 0 and at most 1");
        }
        if (spec.every() != null && "lookup".equals(spec.on())) {
            throw invalid("every", "left out on lookup, where nothing is executed");
        }
        checkRange("every", spec.every(), 1, Long.MAX_VALUE);
        checkRange("times", spec.times(), 1, Long.MAX_VALUE);
    }

    private void checkOptions(FaultKind kind) {
        checkAllowed("ms", spec.ms(), kind, kind.allowsDuration());
        checkAllowed("end", spec.end(), kind, kind == FaultKind.PEND);
        checkAllowed("by_minor", spec.byMinor(), kind, kind == FaultKind.WRONG_AMOUNT);
        if (kind.needsDuration() && spec.ms() == null) {
            throw invalid("ms", "given: how many milliseconds");
        }
        checkRange("ms", spec.ms(), 0, MAX_MS);
        checkRange("by_minor", spec.byMinor(), -MAX_AMOUNT, MAX_AMOUNT);
        if (spec.end() != null && !Set.of("ok", "failed").contains(spec.end())) {
            throw invalid("end", "ok or failed");
        }
    }

    private void checkAllowed(String field, @Nullable Object value, FaultKind kind, boolean isAllowed) {
        if (value != null && !isAllowed) {
            throw invalid(field, "left out: " + kind.jsonName() + " has none");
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
