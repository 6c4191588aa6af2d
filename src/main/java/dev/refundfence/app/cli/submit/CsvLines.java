package dev.refundfence.app.cli.submit;

import dev.refundfence.app.files.CsvFile;
import dev.refundfence.app.files.CsvRow;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The refunds or payments of a CSV file. */
final class CsvLines implements Lines {

    private final CsvFile file;
    private final Kind kind;

    CsvLines(CsvFile file) {
        this.file = file;
        kind = Kind.ofHeader(file.header());
    }

    @Override
    public @Nullable Line next() {
        CsvRow row = file.next();
        return row == null ? null : Line.read(row.number(), () -> kind.ofRow().apply(row));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
