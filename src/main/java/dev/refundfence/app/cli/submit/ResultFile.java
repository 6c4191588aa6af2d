package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.submit.Answer.Status;
import dev.refundfence.csv.TextFiles;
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
 * The results of submitting one file to one application. Each is appended as a line when it arrives, so a crash loses
 * only the requests in flight. Thread-safe.
 */
public final class ResultFile implements AutoCloseable {

    private static final String FIRST_FIELD = "{\"input_sha256\":";

    private final RandomAccessFile file;
    private final BitSet taken = new BitSet();

    private ResultFile(RandomAccessFile file) {
        this.file = file;
    }

    /**
     * The first line of the file. Results are reused only if all three values match.
     *
     * @param inputSha256 the hash of the submitted file
     * @param url the application's address
     * @param client the caller's name
     */
    public record Head(String inputSha256, String url, String client) {}

    private record Result(
            long line,
            String key,
            String answer,
            @Nullable String code,
            @Nullable String detail) {}

    /**
     * Continues an existing result file with the same head. One with a different head is renamed with a numeric suffix.
     *
     * @param again whether to rename an existing file even if its head matches
     * @param earlier counts the lines that an earlier run got accepted
     * @throws IllegalArgumentException if the path is not a result file, or another process is writing it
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

    /** Returns each line's latest refusal code; empty if there are no results with this head. Read-only. */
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

    /** Empty for a partly written line, as on a full disk. Its request is sent again, which is always safe. */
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
            // Not a result file; refused below.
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

    /** The lock is held until the file is closed or the process ends. */
    private void lock(Path path) throws IOException {
        try {
            if (file.getChannel().tryLock() != null) {
                return;
            }
        } catch (OverlappingFileLockException ours) {
            // Locked by another thread of this process.
        }
        file.close();
        throw new IllegalArgumentException(
                "another process is sending the same file and writes " + path + "; wait for it to finish");
    }

    /** Removes a partial last line left by a crash. */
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

    /** Reads through the open file: under POSIX, closing a second descriptor would release the lock. */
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
        Status status = Status.valueOf(result.answer().toUpperCase(Locale.ROOT));
        // Refused lines are sent again: the payment may have been registered since.
        if (status.isTaken() && !isTaken(result.line())) {
            taken.set((int) result.line());
            earlier.count(Answer.of(status));
        }
    }

    /** Whether an earlier run recorded this line as accepted. */
    boolean isTaken(long line) {
        return taken.get((int) line);
    }

    void add(Line.Good line, Answer answer) throws IOException {
        append(new Result(line.number(), line.order().key(), answer.status().word(), answer.code(), answer.detail()));
    }

    private synchronized void append(Object record) throws IOException {
        file.write((Json.write(record) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
