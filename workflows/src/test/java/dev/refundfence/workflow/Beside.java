package dev.refundfence.workflow;

import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A client's call in a thread of its own, of which a test can see how far it has come. */
final class Beside<T> {

    private final FutureTask<T> call;
    private final Thread thread;

    private Beside(Callable<T> call) {
        this.call = new FutureTask<>(call);
        this.thread = Thread.ofPlatform().daemon().start(this.call);
    }

    static <T> Beside<T> start(Callable<T> call) {
        return new Beside<>(call);
    }

    /** Returns once the call is inside a method of that name: then the server was asked. */
    Beside<T> isIn(String method) {
        Stage.until(() -> call.isDone()
                || Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals(method)));
        return this;
    }

    T answer() throws InterruptedException, ExecutionException {
        return call.get();
    }
}
