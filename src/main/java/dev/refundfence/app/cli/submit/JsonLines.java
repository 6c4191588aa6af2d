package dev.refundfence.app.cli.submit;

import dev.refundfence.app.files.BoundedReader;
import dev.refundfence.app.files.TextFiles;
import dev.refundfence.http.StrictJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A JSON object a line (NDJSON). */
final class JsonLines implements Lines {

    private final BoundedReader bounded;
    private final BufferedReader reader;
    private @Nullable Kind kind;
    private long number;
    private boolean broken;

    JsonLines(Reader file) {
        bounded = new BoundedReader(file);
        reader = new BufferedReader(bounded);
    }

    @Override
    public @Nullable Line next() {
        try {
            return broken ? null : read();
        } catch (IOException unreadable) {
            broken = true;
            return new Line.Bad(number + 1, "" + unreadable.getMessage());
        }
    }

    private @Nullable Line read() throws IOException {
        for (String text = reader.readLine(); text != null; text = reader.readLine()) {
            bounded.lineEnded();
            number++;
            if (!text.isBlank()) {
                return line(text);
            }
        }
        return null;
    }

    private Line line(String text) {
        if (TextFiles.isUndecodable(text)) {
            return new Line.Bad(number, TextFiles.WRONG_ENCODING);
        }
        Kind known = kind == null ? Kind.ofJson(text) : kind;
        kind = known;
        return Line.read(number, () -> StrictJson.read(text.getBytes(StandardCharsets.UTF_8), known.type()));
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
