package dev.refundfence.app.temporal;

import static io.grpc.Status.NOT_FOUND;
import static io.grpc.Status.RESOURCE_EXHAUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.store.operations.Owner;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** What a busy server does to a read. {@link NamespaceOwnerTest} has a real one. */
class ScheduleRegistryTest {
    private final Queue<Status> answers = new ArrayDeque<>();

    private final Channel server = new Channel() {
        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            Status answer = answers.remove();
            if (!answers.isEmpty()) {
                // Ends the wait before the next try at once.
                LockSupport.unpark(Thread.currentThread());
            }
            throw answer.asRuntimeException();
        }

        @Override
        public String authority() {
            return "temporal";
        }
    };

    private final WorkflowServiceStubs stubs = (WorkflowServiceStubs) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {WorkflowServiceStubs.class},
            (any, blockingStub, none) -> WorkflowServiceGrpc.newBlockingStub(server));

    private final ScheduleRegistry registry = new ScheduleRegistry(stubs, "default");

    @Test
    void read_is_repeated_while_the_schedule_is_busy() {
        answers.addAll(List.of(RESOURCE_EXHAUSTED, RESOURCE_EXHAUSTED, NOT_FOUND));

        assertThat(registry.read().owner()).isNull();
        assertThat(answers).isEmpty();
    }

    @Test
    void schedule_that_stays_busy_is_unavailable_after_ten_tries() {
        answers.addAll(Collections.nCopies(10, RESOURCE_EXHAUSTED));

        assertThatThrownBy(registry::read)
                .isInstanceOf(Owner.UnavailableException.class)
                .hasMessageContaining("RESOURCE_EXHAUSTED");
        assertThat(answers).isEmpty();
    }
}
