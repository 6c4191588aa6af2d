package dev.refundfence.workflow;

import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs a client call in its own thread, so that a test can observe its progress. */
final class BackgroundCall<T> {

    private final FutureTask<T> call;
    private final Thread thread;

    private BackgroundCall(Callable<T> call) {
        this.call = new FutureTask<>(call);
        this.thread = Thread.ofPlatform().daemon().start(this.call);
    }

    static <T> BackgroundCall<T> start(Callable<T> call) {
        return new BackgroundCall<>(call);
    }

    /** Waits until the call has finished or is inside a method of that name. */
    BackgroundCall<T> isIn(String method) {
        WorkflowFixture.until(() -> call.isDone()
                || Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals(method)));
        return this;
    }

    T answer() throws InterruptedException, ExecutionException {
        return call.get();
    }
}
