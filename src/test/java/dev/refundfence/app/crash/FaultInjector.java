package dev.refundfence.app.crash;

import dev.refundfence.app.support.RefundProbe;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.Instance;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Injects a {@link Cell.Kind} of fault while a thread is held at a pause point. */
final class FaultInjector {

    private final RefundProbe probe;
    private final DatabaseServer database;
    private final ProcessLogs logs;
    private CompletableFuture<Void> repaired = CompletableFuture.completedFuture(null);

    FaultInjector(RefundProbe probe, DatabaseServer database, ProcessLogs logs) {
        this.probe = probe;
        this.database = database;
        this.logs = logs;
    }

    /**
     * The held thread.
     *
     * @param operationKey the key of its refund
     * @param place where it is held
     * @param release takes {@code go} to continue it or {@code throw} to make it fail
     */
    record Held(String operationKey, Cell.Place place, Consumer<String> release) {}

    /** Returns when the fault has happened and the thread was released. */
    void inject(Cell.Kind kind, Instance victim, Held held) {
        switch (kind) {
            case EXCEPTION -> held.release().accept("throw");
            case CUT -> {
                probe.cutConnections();
                held.release().accept("go");
            }
            case KILL -> {
                victim.kill();
                held.release().accept("go");
                repaired = CompletableFuture.runAsync(victim::start);
            }
            case STALL -> stall(victim, held);
            case DATABASE -> {
                database.kill();
                database.restart();
                held.release().accept("go");
            }
        }
    }

    private void stall(Instance victim, Held held) {
        victim.suspend();
        // The thread reads this when its process resumes.
        held.release().accept("go");
        // A locked row can only be taken over after the server has dropped the connection.
        if (!held.place().isUnderLock()) {
            probe.loseHolder(held.operationKey());
        }
        probe.awaitRest(held.operationKey());
        repaired = CompletableFuture.runAsync(() -> {
            String step = held.place().step();
            long before = logs.ended(held.operationKey(), step);
            victim.resume();
            // Wait for the late step, which is what this cell tests.
            logs.awaitEnd(held.operationKey(), step, before);
        });
    }

    /** Waits until everything that was stopped runs again. */
    void awaitRepair() {
        repaired.join();
    }
}
