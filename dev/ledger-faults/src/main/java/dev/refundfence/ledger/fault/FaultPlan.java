package dev.refundfence.ledger.fault;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import dev.refundfence.http.StrictJson;
import dev.refundfence.ledger.fault.Fault.CandidateRequest;
import dev.refundfence.ledger.fault.FaultKind.InjectionPoint;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** The faults that the ledger currently injects (the plan). They are kept in memory, so a restart clears them. Thread-safe. */
@Component
@Profile({"dev", "test"})
class FaultPlan {

    private static final Logger LOG = LoggerFactory.getLogger(FaultPlan.class);
    private static final int MAX_FAULTS = 100;

    private final Map<String, Instant> hiddenUntilByRefundKey = new ConcurrentHashMap<>();
    private final Clock clock;
    private volatile Plan active = new Plan(0, List.of(), new CountDownLatch(1));

    FaultPlan(Clock clock) {
        this.clock = clock;
    }

    /** The latch {@code replaced} opens when a new plan is set, which wakes the requests that this plan's faults are delaying. */
    private record Plan(long seed, List<Fault> faults, CountDownLatch replaced) {}

    /** The plan as the HTTP API returns it. The same faults with the same random {@code seed} affect the same requests. */
    record PlanResponse(long seed, List<FaultResponse> faults) {}

    /** One fault as the HTTP API returns it, with how often it was injected under this plan. */
    record FaultResponse(@JsonUnwrapped FaultSpec fault, long injected) {}

    /** Replaces all faults, which resets their injection counts, ends running delays and makes hidden refunds visible again. */
    PlanResponse replace(PlanBody body) {
        if (body.faults.size() > MAX_FAULTS) {
            throw StrictJson.invalid("the field faults must have at most " + MAX_FAULTS + " entries");
        }
        long seed = Objects.requireNonNullElseGet(
                body.seed, () -> ThreadLocalRandom.current().nextLong(1_000_000));
        List<Fault> faults = IntStream.range(0, body.faults.size())
                .mapToObj(i -> new FaultParser(body.faults.get(i), "faults[" + i + "]").parse(seed * MAX_FAULTS + i))
                .toList();
        Plan before = active;
        active = new Plan(seed, faults, new CountDownLatch(1));
        before.replaced().countDown();
        hiddenUntilByRefundKey.clear();
        LOG.info("Faults: {}, seed {}", faults.size(), seed);
        return toResponse();
    }

    PlanResponse toResponse() {
        Plan plan = active;
        return new PlanResponse(
                plan.seed(),
                plan.faults().stream()
                        .map(fault -> new FaultResponse(fault.spec, fault.injectedCount()))
                        .toList());
    }

    /**
     * The faults to inject at this point of the request, in the plan's order. The stream is lazy, so if one fault ends the request, the
     * later ones are not counted as injected.
     */
    Stream<Fault> selectFaults(InjectionPoint point, CandidateRequest target) {
        return active.faults().stream()
                .filter(fault -> fault.injectionPoint == point)
                .filter(fault -> fault.selectAndCount(target));
    }

    /** Waits for the fault's duration, or until its plan is replaced. No lock or database connection is held meanwhile. */
    void delayRequest(Fault fault) {
        Plan plan = active;
        // Skip the delay if the fault's plan was replaced a moment ago: the latch that would end the delay early
        // belongs to that old plan.
        if (plan.faults().contains(fault)) {
            try {
                var unused = plan.replaced().await(fault.delayMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A latch that is open once the fault's plan has been replaced. */
    CountDownLatch replacement(Fault fault) {
        Plan plan = active;
        return plan.faults().contains(fault) ? plan.replaced() : new CountDownLatch(0);
    }

    /** Hides the refund from lookups for {@code ms} milliseconds; if null, until the plan is replaced. */
    void hide(String key, @Nullable Long ms) {
        hiddenUntilByRefundKey.put(
                key, ms == null ? Instant.MAX : clock.instant().plusMillis(ms));
    }

    boolean isHidden(String key) {
        return hiddenUntilByRefundKey.getOrDefault(key, Instant.MIN).isAfter(clock.instant());
    }

    static final class PlanBody {

        @JsonProperty
        @Nullable
        Long seed;

        @JsonProperty
        @JsonSetter(nulls = Nulls.FAIL, contentNulls = Nulls.FAIL)
        List<FaultSpec> faults = List.of();
    }
}
