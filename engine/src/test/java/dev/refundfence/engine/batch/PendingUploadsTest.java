package dev.refundfence.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A waiting file comes back whole or not at all, only to its uploader, and not for long. */
@Tag("service")
class PendingUploadsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final PendingUploads files = store.engine.pendingUploads;
    private final byte[] content = new byte[600_000];

    @Test
    void file_is_readable_only_by_its_uploader_and_only_if_complete() throws IOException {
        new Random(1).nextBytes(content);
        String id = keep("ann");
        var copy = new ByteArrayOutputStream();

        assertThat(files.copyTo("ann", id, copy)).contains("export.csv");
        assertThat(copy.toByteArray()).isEqualTo(content);
        assertThat(read("bob", id)).isEmpty();

        store.rows.execute("DELETE FROM waiting_files WHERE part = 1");
        assertThat(read("ann", id)).isEmpty();
    }

    @Test
    void upload_is_deleted_when_it_is_replaced_or_an_hour_old() throws IOException {
        String replaced = keep("ann");
        String old = keep("ann");
        String young = keep("bob");
        assertThat(read("ann", replaced)).isEmpty();
        store.asOwner("UPDATE waiting_files SET created_at = created_at - INTERVAL 61 MINUTE WHERE id = '" + old + "'");

        assertThat(read("ann", old)).isEmpty();
        files.deleteExpired();

        assertThat(store.transactions.<Object>read(
                        sql -> sql.fetchValue("SELECT GROUP_CONCAT(DISTINCT id) FROM waiting_files")))
                .isEqualTo(young);
    }

    private String keep(String operator) throws IOException {
        return files.keep(operator, "export.csv", new ByteArrayInputStream(content));
    }

    private Optional<String> read(String operator, String id) throws IOException {
        return files.copyTo(operator, id, OutputStream.nullOutputStream());
    }
}
