package dev.refundfence.engine.model;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A random sequence of database operations on one refund, with the results that the model expects. The same seed gives the same script.
 *
 * @param conditions the contract and faults, for failure messages
 */
public record Script(long seed, Contract contract, String conditions, List<Line> lines) {

    /** A sequential run of {@code RefundModel}, mixed with operations under late and invalid fences. */
    public static Script of(long seed) {
        return new RandomWalk(seed).sequential();
    }

    /** A short run that ends with two or three concurrent operations. */
    public static Script concurrent(long seed) {
        return new RandomWalk(seed).concurrent();
    }

    /**
     * One step.
     *
     * @param description for failure messages
     * @param requests operations that run concurrently; empty if the step does not touch the database
     * @param allowed the permitted outcomes, one for each serial order of the requests
     */
    public record Line(String description, List<Request> requests, Set<Outcome> allowed) {

        /** Whether the step only lets time pass. */
        public boolean isTime() {
            return requests.size() == 1 && requests.getFirst().operation() instanceof Operation.Pass;
        }
    }

    /** An operation and its session: 0 and 1 are the workers, 2 is any other actor. */
    public record Request(int session, Operation operation) {}

    /** The results, in the order of the requests, and the rows afterwards. */
    public record Outcome(List<String> results, Snapshot snapshot) {}

    /** The number of transactions in the script. */
    public long operations() {
        return lines.stream()
                .filter(line -> !line.isTime())
                .mapToInt(line -> line.requests().size())
                .sum();
    }

    /** The first {@code count} lines, for failure messages. */
    public String describe(int count) {
        return lines.stream().limit(count).map(Line::description).collect(Collectors.joining("\n  ", "  ", "\n"));
    }
}
