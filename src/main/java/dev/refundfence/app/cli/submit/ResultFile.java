package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.submit.Answer.Status;
import dev.refundfence.app.files.TextFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * The answers to one content of a file by one application, a line each, appended as they come: whoever dies loses what was in flight and no
 * more. Thread-safe.
 */
public final class ResultFile implements AutoCloseable {

    private static final String FIRST_FIELD = "{\"input_sha256\":";

    private final RandomAccessFile file;
    private final BitSet taken = new BitSet();

    private ResultFile(RandomAccessFile file) {
        this.file = file;
    }

    /**
     * Whose answers these are: the first line. Other content, another application or another client has answers of its own.
     *
     * @param inputSha256 of the file that was sent
     * @param url of the application
     * @param client whose refunds they are
     */
    public record Head(String inputSha256, String url, String client) {}

    private record Result(
            long line,
            String key,
            String answer,
            @Nullable String code,
            @Nullable String detail) {}

    /**
     * Goes on with the answers that are there, if they are about the same; others are kept aside, under the same name with a number.
     *
     * @param again set aside what is there in any case
     * @param earlier counts the answers that stand
     * @throws IllegalArgumentException if the file is another's, or another process is writing it
     */
    public static ResultFile open(Path path, Head head, boolean again, Tally earlier) throws IOException {
        if (Files.exists(path) && Files.size(path) > 0) {
            boolean isSame = head(path).equals(head);
            if (again || !isSame) {
                setAside(path);
            }
        }
        ResultFile results = new ResultFile(new RandomAccessFile(path.toFile(), "rw"));
        results.lock(path);
        results.cutTornLine();
        if (results.file.length() == 0) {
            results.append(head);
        }
        results.readTaken(earlier);
        return results;
    }

    /** By line, the code of its last refusal; empty if there are no results with this head. Changes nothing. */
    public static Map<Long, String> refusals(Path path, Head head) throws IOException {
        if (!Files.exists(path) || Files.size(path) == 0 || !head(path).equals(head)) {
            return Map.of();
        }
        Map<Long, String> codes = new HashMap<>();
        try (BufferedReader reader = TextFiles.open(path)) {
            reader.lines().skip(1).flatMap(text -> parse(text).stream()).forEach(result -> {
                if (result.code() == null) {
                    codes.remove(result.line());
                } else {
                    codes.put(result.line(), result.code());
                }
            });
        }
        return codes;
    }

    /** Empty for a line that was written in part, as on a full disk. It is asked for again, which is always safe. */
    private static Optional<Result> parse(String text) {
        try {
            return Optional.of(Json.read(text, Result.class));
        } catch (JacksonException torn) {
            return Optional.empty();
        }
    }

    private static Head head(Path path) throws IOException {
        try (BufferedReader reader = TextFiles.open(path)) {
            String first = reader.readLine();
            if (first != null && first.startsWith(FIRST_FIELD)) {
                return Json.read(first, Head.class);
            }
        } catch (JacksonException broken) {
            // As any other file that is not ours.
        }
        throw new IllegalArgumentException(
                path + " holds no results of this command, and is left as it is; name another file with --results");
    }

    private static void setAside(Path path) throws IOException {
        int number = 1;
        while (Files.exists(path.resolveSibling(path.getFileName() + "." + number))) {
            number++;
        }
        Files.move(path, path.resolveSibling(path.getFileName() + "." + number));
    }

    /** Held until the file is closed, or its process is dead. */
    private void lock(Path path) throws IOException {
        try {
            if (file.getChannel().tryLock() != null) {
                return;
            }
        } catch (OverlappingFileLockException ours) {
            // By another thread of this process.
        }
        file.close();
        throw new IllegalArgumentException(
                "another process is sending the same file and writes " + path + "; let it end");
    }

    /** What a dying process wrote half. */
    private void cutTornLine() throws IOException {
        long end = file.length();
        while (end > 0 && byteBefore(end) != '\n') {
            end--;
        }
        file.setLength(end);
        file.seek(end);
    }

    private int byteBefore(long end) throws IOException {
        file.seek(end - 1);
        return file.read();
    }

    /** By the open file itself: to close another reader of it would give up the lock, as POSIX has it. */
    private void readTaken(Tally earlier) throws IOException {
        long end = file.getFilePointer();
        file.seek(0);
        BufferedReader reader = new BufferedReader(Channels.newReader(file.getChannel(), StandardCharsets.UTF_8));
        reader.readLine();
        for (String text = reader.readLine(); text != null; text = reader.readLine()) {
            parse(text).ifPresent(result -> readTaken(result, earlier));
        }
        file.seek(end);
    }

    private void readTaken(Result result, Tally earlier) {
        Status what = Status.valueOf(result.answer().toUpperCase(Locale.ROOT));
        // A refusal may end, because a payment was registered since: such lines are asked again.
        if (what.isTaken() && !isTaken(result.line())) {
            taken.set((int) result.line());
            earlier.count(Answer.of(what));
        }
    }

    /** Whether the application was heard to have taken this line in. */
    boolean isTaken(long line) {
        return taken.get((int) line);
    }

    void add(Line.Good line, Answer answer) throws IOException {
        append(new Result(line.number(), line.order().key(), answer.what().word(), answer.code(), answer.detail()));
    }

    private synchronized void append(Object record) throws IOException {
        file.write((Json.write(record) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
