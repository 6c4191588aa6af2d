package dev.refundfence.engine.migration;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.batch.BatchFixture;
import dev.refundfence.engine.batch.BatchLine;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which of the previews that an earlier version has stored the migration marks as outdated. */
@Tag("service")
@Tag("mariadb")
class OutdatedPreviewsTest {

    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    @Test
    void preview_is_outdated_if_a_newer_batch_with_one_of_its_keys_has_started() {
        long outdated = shop.checked(BatchFixture.ANN, file("k-1"));
        shop.checked(BatchFixture.ANN, file("k-2"));
        long started = shop.approved(file("k-1"));
        shop.checked(BatchFixture.ANN, file("k-1"));
        shop.store.asOwner("UPDATE batches SET outdated_by = NULL");

        shop.store.asOwner(Scripts.statements("db/migration/V4__inbox_movements_corrections.sql").stream()
                .filter(statement -> statement.startsWith("UPDATE batches"))
                .findAny()
                .orElseThrow());

        Map<Long, Long> marked = shop.store.transactions.read(sql -> sql.selectFrom(BATCHES)
                .where(BATCHES.OUTDATED_BY.isNotNull())
                .fetchMap(BATCHES.ID, BATCHES.OUTDATED_BY));
        assertThat(marked).isEqualTo(Map.of(outdated, started));
    }

    private List<BatchLine.Request> file(String key) {
        return List.of(
                new BatchLine.Request(new OperationKey(key), shop.store.payment(), 500L, "EUR", null, null, Map.of()));
    }
}
