package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchRunner;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.types.BatchState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds a batch of lines of 15.00 EUR, which Ann uploads and Bob approves. No line is submitted until {@link #submitLines}. */
public final class SampleBatch {

    private final StoreFixture store;
    private final Batches batches;
    private final List<BatchLine> lines = new ArrayList<>();

    public SampleBatch(StoreFixture store) {
        this.store = store;
        this.batches = store.engine.batches;
    }

    public SampleBatch line(String key, String payment, String orderNumber, String customer) {
        var request = new BatchLine.Request(new OperationKey(key), payment, 1_500L, "EUR", null, null, Map.of());
        lines.add(new BatchLine.Parsed(lines.size() + 2, List.of(payment, orderNumber, customer), request));
        return this;
    }

    /** Uploads and checks the lines, and returns the batch's id. */
    public long check() {
        var file = new BatchUploads.FileInfo(
                StoreFixture.SHOP, "ann", "concert.csv", List.of("payment_id", "order_number", "customer"), ",");
        long id = store.engine
                .batchUploads
                .upload(file, lines.iterator(), Sha256.hex(lines.toString()))
                .batch()
                .id();
        while (batch(id).state() == BatchState.CHECKING) {
            assertThat(runner().checkUploadedBatches()).isTrue();
        }
        return id;
    }

    /** Also approves the batch, without confirming any warning. */
    public long start() {
        long id = check();
        assertThat(batches.start(
                        id, Batches.Actor.operator(Scope.ALL, "bob"), batch(id).digest(), Set.of()))
                .isInstanceOf(Batches.CommandResult.Done.class);
        return id;
    }

    public void submitLines() {
        assertThat(runner().advanceStartedBatches()).isTrue();
    }

    private Batch batch(long id) {
        return batches.find(Scope.ALL, id).orElseThrow();
    }

    private BatchRunner runner() {
        return store.engineWith(settings -> settings.batchLease(Duration.ZERO)).batchRunner;
    }
}
