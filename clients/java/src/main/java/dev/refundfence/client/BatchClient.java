package dev.refundfence.client;

import dev.refundfence.client.HttpRefundClient.Reply;
import dev.refundfence.core.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;

/**
 * Uploads files of refunds, and controls their batches (docs/how-to/submit-files.md). Get one from
 * {@link HttpRefundClient#batches}. Every call is idempotent, is retried as {@link HttpRefundClient} does, and can
 * throw {@link NoAnswerException} and {@link CredentialsRefusedException}. Thread-safe.
 */
public final class BatchClient {
    private static final String BATCHES_PATH = "/v1/batches";
    private static final byte[] NO_BODY = new byte[0];

    private final HttpRefundClient http;

    BatchClient(HttpRefundClient http) {
        this.http = http;
    }

    /** The result of a call. */
    public sealed interface Result {}

    /** The call has taken effect, now or earlier. */
    public record Done(Batch batch) implements Result {}

    /** The service refused the call and changed nothing. {@code code} is in docs/reference/errors.md; {@code detail} names the fix. */
    public record Refused(String code, String detail) implements Result {}

    /**
     * Streams a file of refunds, as CSV or Excel, to the service, which checks it in the background and pays nothing before {@link #start}. Uploading the same bytes
     * again returns the existing batch, unless it was cancelled.
     *
     * @param timeout for the upload and for storing its lines, retries included
     * @throws IOException if the file cannot be read
     */
    public Result upload(Path file, Duration timeout) throws IOException {
        return uploadWithQuery(file, "", timeout);
    }

    /** Like {@link #upload(Path, Duration)}, for an export with columns of its own. The same bytes, read in another way, are another batch. */
    public Result upload(Path file, Export export, Duration timeout) throws IOException {
        return uploadWithQuery(file, export.toQuery(), timeout);
    }

    private Result uploadWithQuery(Path file, String query, Duration timeout) throws IOException {
        byte[] sha256;
        try (var bytes = new DigestInputStream(Files.newInputStream(file), Sha256.newDigest())) {
            bytes.transferTo(OutputStream.nullOutputStream());
            sha256 = bytes.getMessageDigest().digest();
        }
        // Checks the credentials with a small request first. The HTTP client would miss a refusal that arrives while it
        // is still sending a large body.
        http.call("GET", BATCHES_PATH + "?limit=1", null, NO_BODY);
        String path =
                BATCHES_PATH + "?name=" + URLEncoder.encode("" + file.getFileName(), StandardCharsets.UTF_8) + query;
        // The service tells a workbook from CSV by its bytes.
        BodyPublisher body = BodyPublishers.ofFile(file);
        return toResult(http.call(
                () -> http.signedRequest("POST", path, null, sha256, "text/csv", body),
                BodyHandlers.ofString(),
                timeout));
    }

    /** Reads the batch's state, totals and progress. Another caller's batch is refused as {@code not_found}. */
    public Result status(long id) {
        return toResult(http.call("GET", BATCHES_PATH + "/" + id, null, NO_BODY));
    }

    /**
     * Starts to pay a checked batch, without the lines that look repeated. Pass the {@link Batch#digest} of the snapshot whose totals you have
     * reviewed.
     */
    public Result start(long id, String digest) {
        return postCommand(id, "start", HttpRefundClient.toJson(Collections.singletonMap("digest", digest)));
    }

    /** As {@link #start}, but confirms that the lines with the verdict {@code looks_repeated} are owed too, and pays them. */
    public Result startWithRepeats(long id, String digest) {
        return postCommand(id, "start", HttpRefundClient.toJson(Map.of("digest", digest, "pay_repeats", true)));
    }

    /**
     * Makes a new batch of the lines that this one has left unpaid, and returns that. It pays nothing before its own {@link #start}. A line
     * whose refund has ended unpaid gets a successor key. Refused while lines wait for their check or their turn.
     */
    public Result checkAgain(long id) {
        return postCommand(id, "check-again", NO_BODY);
    }

    /** Pauses the batch. Lines that have not yet been sent to the payment provider wait until {@link #resume}. */
    public Result pause(long id) {
        return postCommand(id, "pause", NO_BODY);
    }

    /** Ends a pause. A pause that only an operator may end is refused. */
    public Result resume(long id) {
        return postCommand(id, "resume", NO_BODY);
    }

    /** Cancels every line that has not yet been sent to the payment provider. */
    public Result cancel(long id) {
        return postCommand(id, "cancel", NO_BODY);
    }

    /**
     * Downloads the batch's lines with their current outcomes to {@code file}, once the service has checked the upload. The file is
     * replaced only if the download is complete. The result is then {@link Done}, with the batch as it was just before
     * the download.
     *
     * @throws IOException if the file's folder cannot be written
     */
    public Result downloadResult(long id, Path file, Duration timeout) throws IOException {
        Result before = status(id);
        Path part = Files.write(file.resolveSibling(file.getFileName() + ".part"), NO_BODY);
        try {
            Reply reply = http.call(
                    () -> http.signedRequest(
                            "GET", BATCHES_PATH + "/" + id + "/result", null, null, "", BodyPublishers.noBody()),
                    head -> head.statusCode() == 200
                            ? BodySubscribers.mapping(
                                    BodySubscribers.ofFile(
                                            part, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING),
                                    saved -> "")
                            : BodySubscribers.ofString(StandardCharsets.UTF_8),
                    timeout);
            if (reply.status() != 200) {
                return toResult(reply);
            }
            Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
            return before;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private Result postCommand(long id, String name, byte[] body) {
        return toResult(http.call("POST", BATCHES_PATH + "/" + id + "/" + name, null, body));
    }

    private static Result toResult(Reply reply) {
        if (!reply.errorCode().isEmpty()) {
            return new Refused(reply.errorCode(), reply.detail());
        }
        try {
            return new Done(Batch.fromJson(reply.body()));
        } catch (IllegalArgumentException noBatch) {
            throw reply.toNoAnswerException();
        }
    }
}
