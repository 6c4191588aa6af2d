package dev.refundfence.app.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.temporal.SlowServer;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.operations.OverdueRefunds.Overdue;
import io.grpc.Status;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.client.WorkflowServiceException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SweepPassTest {
    private static final List<Overdue> PAGE = Stream.of("r-1", "r-2", "r-3")
            .map(key -> new Overdue(request(key), Duration.ZERO))
            .toList();

    private final List<String> tried = new ArrayList<>();

    @Test
    void a_refund_that_cannot_be_woken_does_not_leave_the_others_asleep() {
        passFailingAt("r-1", Status.INVALID_ARGUMENT);
        assertThat(tried).containsExactly("r-1", "r-2", "r-3", "match");
    }

    @Test
    void a_server_that_is_away_ends_the_pass() {
        passFailingAt("r-1", Status.UNAVAILABLE);
        assertThat(tried).containsExactly("r-1");
    }

    @Test
    @Timeout(60)
    void a_look_up_that_hangs_does_not_stop_the_next_pass() throws InterruptedException {
        Semaphore begun = new Semaphore(0);
        Semaphore answered = new Semaphore(0);
        OutflowSweep sweep = new OutflowSweep(
                provider -> {
                    begun.release();
                    answered.acquireUninterruptibly();
                },
                Set.of("stripe"));

        sweep.pass();
        sweep.pass();

        begun.acquire(2);
        answered.release(2);
    }

    @Test
    void pages_follow_each_other_for_as_long_as_runs_are_lost() {
        Iterator<List<Overdue>> pages = List.of(PAGE, PAGE, PAGE).iterator();
        AtomicInteger lost = new AtomicInteger(4);
        new Sweep(pages::next, overdue -> lost.getAndDecrement() > 0, () -> {}).pass();
        assertThat(pages.hasNext())
                .as("two of the second page's three had a run")
                .isTrue();
        assertThat(lost.get()).isEqualTo(-2);
    }

    @Test
    void backlog_that_waits_at_the_gate_costs_a_page_a_pass() {
        AtomicInteger pages = new AtomicInteger();
        Sweep sweep = new Sweep(
                () -> {
                    pages.incrementAndGet();
                    return PAGE;
                },
                overdue -> false,
                () -> {});
        sweep.pass();
        assertThat(pages.get()).isEqualTo(1);
    }

    @Test
    @Timeout(60)
    void backlog_at_a_slow_server_is_woken_with_pauses() throws InterruptedException {
        SlowServer server = new SlowServer();
        Predicate<Overdue> wake = overdue -> {
            server.request();
            return false;
        };
        Sweep sweep = new Sweep(() -> Collections.nCopies(SlowServer.BACKLOG, PAGE.getFirst()), wake, () -> {});
        Thread pass = Thread.ofPlatform().daemon().start(sweep::pass);

        assertThat(server.seesACallerPause()).isTrue();

        pass.join();
    }

    private void passFailingAt(String key, Status status) {
        Predicate<Overdue> wake = overdue -> {
            tried.add(overdue.refund().key().operationKey().value());
            if (overdue.refund().key().operationKey().value().equals(key)) {
                throw new WorkflowServiceException(
                        WorkflowExecution.getDefaultInstance(), "RefundWorkflow", status.asRuntimeException());
            }
            return false;
        };
        Sweep sweep = new Sweep(() -> PAGE, wake, () -> tried.add("match"));
        sweep.pass();
    }

    private static RefundRequest request(String key) {
        return new RefundRequest(
                new RefundKey(new Scope("shop"), new OperationKey(key)),
                "pay-1",
                new Money(100, "EUR"),
                RefundRequest.Extras.NONE);
    }
}
