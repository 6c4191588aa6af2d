package dev.refundfence.app.settlement;

import dev.refundfence.app.batch.InvalidFileException;
import dev.refundfence.app.batch.UploadedTable;
import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Truncate;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.csv.FileErrorException;
import dev.refundfence.engine.settlement.OpenDifferences;
import dev.refundfence.engine.settlement.SettlementFile;
import dev.refundfence.engine.settlement.SettlementFiles;
import dev.refundfence.engine.settlement.Statement;
import dev.refundfence.engine.settlement.Statements;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.provider.SettlementLine;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Imports providers' settlement files, and builds each file's statement: how the file differs from our records. A rejection is a
 * {@link ProblemException} or a {@link RejectedFileException}, and stores nothing. The controllers check the operator's role. Thread-safe.
 */
@Component
public final class Settlements {

    private static final int MAX_REASON_LENGTH = 500;

    private static final Logger LOG = LoggerFactory.getLogger(Settlements.class);

    // Bounds memory: validating one file of the maximum size needs about 70 MiB.
    private static final int MAX_CONCURRENT_FILES = 2;

    // How long an upload waits for the result. A typical day's file is done by then, so the operator need not poll.
    private static final Duration UPLOAD_WAIT = Duration.ofSeconds(3);

    // A file with at least this many lines, none of which matches our records, probably belongs to another merchant
    // account. A shorter one may just hold the refunds of other systems that share our account.
    private static final int MIN_LINES_FOR_ACCOUNT_WARNING = 20;

    private static final int MAX_NAME_LENGTH = 200;
    private static final int MAX_FILES_LISTED = 100;

    private final List<SettlementAccount> accounts;
    private final SettlementFiles files;
    private final Statements statements;
    private final OpenDifferences openDifferences;
    private final Bulkhead bulkhead;
    private final Semaphore uploadSlots = new Semaphore(MAX_CONCURRENT_FILES);
    private final Semaphore countingSlot = new Semaphore(1);
    private final Set<Long> fileIdsInProgress = ConcurrentHashMap.newKeySet();

    Settlements(
            RefundsProperties properties,
            SettlementFiles files,
            Statements statements,
            OpenDifferences openDifferences,
            Bulkhead bulkhead) {
        List<SettlementAccount> enabled = new ArrayList<>();
        properties
                .enabledProviders()
                .forEach((name, provider) -> enabled.add(new SettlementAccount(
                        name, provider.account(), provider.reportFormat(), provider.settlementDelay())));
        this.accounts = List.copyOf(enabled);
        this.files = files;
        this.statements = statements;
        this.openDifferences = openDifferences;
        this.bulkhead = bulkhead;
    }

    public List<SettlementAccount> accounts() {
        return accounts;
    }

    /**
     * The options of an upload.
     *
     * @param name the file's name, for display
     * @param force whether to accept a file that seems to be cut off or to belong to another account
     * @param expectedRefunds how many refunds the file must have, by the provider's own summary; null to skip that check
     */
    public record UploadOptions(
            String name, boolean force, @Nullable Long expectedRefunds) {}

    /**
     * Validates the whole file, then stores and compares it in the background, even if the client disconnects. Idempotent.
     *
     * @return the file's state after a short wait; poll {@link #fileOrThrow} for its progress
     * @throws RejectedFileException if the file is invalid, or is suspicious and not forced
     * @throws IOException if the temporary copy cannot be written or read
     */
    public SettlementFile upload(String provider, InputStream bytes, UploadOptions options, String operator)
            throws IOException {
        SettlementAccount account = accountOrThrow(provider);
        UploadedTable upload = account.newTable();
        Runnable releaseSlot = () -> {};
        Thread storing = null;
        try {
            upload.receive(bytes);
            String sha256 = upload.sha256();
            SettlementFile known = files.find(provider, account.account(), sha256);
            boolean needsNoStoring = known != null
                    && (known.state() == SettlementFile.State.DONE || fileIdsInProgress.contains(known.id()));
            if (known != null && needsNoStoring && options.expectedRefunds() == null) {
                return known;
            }
            releaseSlot = acquireUploadSlot(operator);
            SettlementFileCheck check = validate(upload, account, options.expectedRefunds());
            if (known != null && needsNoStoring) {
                return known;
            }
            FileErrorException doubt = known == null ? findDoubt(check, account) : null;
            if (doubt != null && !options.force()) {
                throw new RejectedFileException(doubt, true);
            }
            String warning = doubt == null ? null : doubt.getMessage();
            SettlementFile file = files.beginUpload(
                    check.toFileDescription(sha256, Truncate.text(options.name(), MAX_NAME_LENGTH), warning), operator);
            LOG.info(
                    "Settlement file {} of {} has {} refund lines",
                    file.id(),
                    provider,
                    file.content().refundLines());
            // Outside the request's thread, queries use the workers' connection pool, whose timeouts are longer.
            Runnable releaseSlotWhenDone = releaseSlot;
            storing = Thread.ofPlatform()
                    .daemon()
                    .name("settlement-" + file.id())
                    .start(() -> storeAndCompare(file, upload, account, releaseSlotWhenDone));
            awaitBriefly(storing);
            return fileOrThrow(file.id());
        } catch (InvalidFileException unreadable) {
            throw new RejectedFileException(new FileErrorException(unreadable.errors()), false);
        } finally {
            if (storing == null) {
                releaseSlot.run();
                upload.close();
            }
        }
    }

    /** Acquires an upload slot of the operator and one of this instance. Returns the action that releases both. */
    private Runnable acquireUploadSlot(String operator) {
        Bulkhead.Permit own = bulkhead.acquire(Bulkhead.Principal.operator(operator), Bulkhead.Work.UPLOAD);
        if (!uploadSlots.tryAcquire()) {
            own.close();
            throw new ProblemException(
                    OperatorProblem.TOO_MANY_FILES,
                    "too many files are being processed; retry the upload in a minute",
                    Duration.ofMinutes(1));
        }
        return () -> {
            uploadSlots.release();
            own.close();
        };
    }

    public SettlementFile fileOrThrow(long id) {
        SettlementFile file = files.find(id);
        if (file == null) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "no such settlement file: " + id);
        }
        return file;
    }

    public List<SettlementFile> newestFiles() {
        return files.newest(MAX_FILES_LISTED);
    }

    /**
     * Compares the file with our current records. Anything older than {@code since} (ISO 8601: a day in UTC, or a time with its offset) is
     * left out; if that is null, the file's own dates decide the period.
     */
    public Statement statement(long id, @Nullable String since) {
        SettlementFile file = comparedFileOrThrow(id);
        return statements.build(
                file, accountOrThrow(file.content().provider()).delay(), since == null ? null : parseSince(since));
    }

    public static void requireValidExplanation(String reason) {
        if (reason.isBlank() || reason.length() > MAX_REASON_LENGTH) {
            throw new ProblemException(
                    RequestProblem.BODY_INVALID,
                    "reason must explain the difference, in at most " + MAX_REASON_LENGTH + " characters");
        }
    }

    /**
     * Closes a difference between the file and our records with the operator's explanation. {@code digest} identifies the difference as the
     * statement showed it; one that has changed since is rejected. Idempotent.
     */
    public void recordExplanation(long id, String providerRefundId, String digest, String reason, String operator) {
        requireValidExplanation(reason);
        SettlementFile file = comparedFileOrThrow(id);
        if (!statements.explain(
                file,
                accountOrThrow(file.content().provider()).delay(),
                providerRefundId,
                digest,
                operator,
                reason.strip())) {
            throw new ProblemException(
                    OperatorProblem.DIFFERENCE_CHANGED,
                    "this difference has changed or is no longer open; reload the statement");
        }
    }

    // Runs on a separate thread, because a large file takes so long that the scheduled task would be reported as
    // hanging.
    @Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.MINUTES)
    void resumeInBackground() {
        Thread.ofVirtual()
                .name("settlement-resume")
                .uncaughtExceptionHandler((thread, failure) ->
                        LOG.warn("an interrupted comparison could not be resumed, will retry", failure))
                .start(this::resumeInterruptedComparison);
        if (countingSlot.tryAcquire()) {
            Thread.ofVirtual().name("settlement-count").start(() -> {
                try {
                    countOpenDifferences();
                } finally {
                    countingSlot.release();
                }
            });
        }
    }

    /** Brings the inbox's numbers of open differences up to date, for the files whose count is due. Logs a failure. */
    public void countOpenDifferences() {
        List<String> providers =
                accounts.stream().map(SettlementAccount::provider).toList();
        try {
            boolean wasDue = true;
            while (wasDue) {
                wasDue = openDifferences.countNext(providers, id -> statement(id, null));
            }
        } catch (RuntimeException failure) {
            LOG.warn("a settlement file's open differences could not be counted, will retry", failure);
        }
    }

    /** Finishes comparing a stored file with our records after a crash, so that nobody has to upload the file again. */
    public void resumeInterruptedComparison() {
        SettlementFile interrupted = files.findInterruptedComparison();
        if (interrupted != null && fileIdsInProgress.add(interrupted.id())) {
            try {
                files.compareAndStoreEvidence(interrupted);
            } finally {
                fileIdsInProgress.remove(interrupted.id());
            }
        }
    }

    private static SettlementFileCheck validate(UploadedTable upload, SettlementAccount account, @Nullable Long refunds)
            throws IOException {
        try (CsvFile csv = upload.openCsv()) {
            SettlementFileCheck check = new SettlementFileCheck(csv, account);
            if (refunds != null && refunds != check.refundCount()) {
                throw Kind.WRONG_REFUND_COUNT.exception(check.refundCount(), refunds);
            }
            return check;
        } catch (IllegalArgumentException wrong) {
            throw new RejectedFileException(wrong, false);
        }
    }

    private @Nullable FileErrorException findDoubt(SettlementFileCheck check, SettlementAccount account) {
        String warning = check.warning();
        if (warning != null) {
            return new FileErrorException(warning, check.warnings());
        }
        return check.firstLines().size() >= MIN_LINES_FOR_ACCOUNT_WARNING
                        && !files.matchesAnyRecord(account.provider(), account.account(), check.firstLines())
                ? Kind.UNKNOWN_REFUNDS.exception(check.firstLines().size())
                : null;
    }

    private void storeAndCompare(
            SettlementFile file, UploadedTable upload, SettlementAccount account, Runnable releaseSlot) {
        fileIdsInProgress.add(file.id());
        try (upload) {
            if (file.state() == SettlementFile.State.STORING) {
                storeLines(file, upload, account);
            }
            files.compareAndStoreEvidence(file);
        } catch (IOException | RuntimeException e) {
            LOG.error("Settlement file {} could not be processed; upload it again", file.id(), e);
        } finally {
            fileIdsInProgress.remove(file.id());
            releaseSlot.run();
        }
        countOpenDifferences();
    }

    private void storeLines(SettlementFile file, UploadedTable upload, SettlementAccount account) throws IOException {
        List<SettlementLine> batch = new ArrayList<>();
        AtomicLong read = new AtomicLong();
        try (CsvFile csv = upload.openCsv()) {
            account.open(csv).readAll(line -> {
                if (read.incrementAndGet() > file.linesDone()) {
                    batch.add(line);
                }
                if (batch.size() == SettlementFiles.CHUNK_SIZE
                        || (!batch.isEmpty() && read.get() == file.content().refundLines())) {
                    files.addLines(file.id(), read.get() - batch.size(), batch);
                    batch.clear();
                }
            });
        }
        files.markStored(file.id());
    }

    private static void awaitBriefly(Thread storing) {
        try {
            storing.join(UPLOAD_WAIT);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private SettlementFile comparedFileOrThrow(long id) {
        SettlementFile file = fileOrThrow(id);
        if (file.state() != SettlementFile.State.DONE) {
            throw new ProblemException(
                    OperatorProblem.FILE_NOT_PROCESSED,
                    "the file has not been processed yet: its state is "
                            + file.state().word());
        }
        return file;
    }

    private SettlementAccount accountOrThrow(String provider) {
        return accounts.stream()
                .filter(account -> account.provider().equals(provider))
                .findFirst()
                .orElseThrow(() ->
                        new ProblemException(RequestProblem.NOT_FOUND, "no provider with this name is configured"));
    }

    public static Instant parseSince(String text) {
        String rule = "since must be a day like 2026-12-24 (UTC), or a time like 2026-12-24T00:00:00+01:00";
        if (!text.matches("2\\d{3}-.*")) {
            throw new ProblemException(RequestProblem.PARAMETER_INVALID, rule);
        }
        try {
            return text.contains("T")
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
        } catch (DateTimeException wrong) {
            throw new ProblemException(RequestProblem.PARAMETER_INVALID, rule);
        }
    }
}
