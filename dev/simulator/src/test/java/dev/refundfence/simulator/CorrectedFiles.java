package dev.refundfence.simulator;

import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchFixture;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchRunner;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.batch.Batches.CommandResult;
import dev.refundfence.engine.batch.FileChanges;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.batch.LineWarning;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.CancellationResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One random scenario in which operators upload a faulty file, correct it, and approve, resume and cancel its versions in any order. It
 * needs more customers than a {@link Play} has, because a batch submits its first ten lines together. The provider pays every send.
 */
final class CorrectedFiles {

    private static final List<String> HEADER = List.of("operation_key", "payment_id", "amount", "name");
    private static final List<Long> CENTS = List.of(450L, 2_000L, 2_000L, 4_500L);

    /** Each customer has one payment, and is owed one refund. {@code key} is null if it is invalid. */
    private record Line(int customer, @Nullable String key, long cents, boolean isMistyped) {

        boolean isValid(List<Line> file) {
            return key != null
                    && !isMistyped
                    && file.stream().filter(line -> key.equals(line.key)).count() == 1;
        }

        BatchLine toBatchLine(int number) {
            String payment = (isMistyped ? "oder-" : "order-") + customer;
            List<String> cells = List.of(key == null ? "?" : key, payment, "" + cents, "" + customer);
            if (key == null) {
                return new BatchLine.Invalid(number, cells, null, "key_invalid", "operation_key is invalid");
            }
            return new BatchLine.Parsed(
                    number,
                    cells,
                    isMistyped
                            ? BatchFixture.line(key, payment, cents)
                            : BatchFixture.carrying(key, payment, "debit-" + customer, cents));
        }

        static Line of(LineResult result) {
            List<String> cells = result.cells();
            return new Line(
                    Integer.parseInt(cells.get(3)),
                    cells.getFirst().equals("?") ? null : cells.getFirst(),
                    Long.parseLong(cells.get(2)),
                    cells.get(1).startsWith("oder"));
        }
    }

    private static final class File {
        final long id;
        final List<Line> lines;

        /** The earlier versions, which this file replaces if it is a correction. */
        final Set<File> ancestors = new HashSet<>();

        /** The customers whom somebody must pay or notice, unless an operator discards the preview. */
        final Set<Integer> customers = new HashSet<>();

        /** The keys of all refunds at the time of the upload. */
        final Set<String> submittedBefore;

        boolean isCorrection;

        File(long id, List<Line> lines, Set<String> submittedBefore) {
            this.id = id;
            this.lines = lines;
            this.submittedBefore = submittedBefore;
            lines.forEach(line -> customers.add(line.customer));
        }
    }

    private final BatchFixture shop;
    private final BatchRunner runner;
    private final Random random;
    private final Map<String, Integer> counts;
    private final List<String> story = new ArrayList<>();
    private final List<File> files = new ArrayList<>();
    private final List<File> approved = new ArrayList<>();

    /** The customers of whom an operator has said that they are not owed, or whom the inbox shows at the end. */
    private final Set<Integer> noticed = new HashSet<>();

    /** The customers whom the last approved file may fail to pay: they took a voucher, or their refund was declined or cancelled. */
    private final Set<Integer> excused = new HashSet<>();

    // Only a correction is compared with its batch. Any other file under new keys asks for new refunds, so a scenario
    // has one or the other.
    private final boolean changesKeys;

    private int customers;

    private CorrectedFiles(BatchFixture shop, long seed, Map<String, Integer> counts) {
        this.shop = shop;
        this.counts = counts;
        runner = shop.runner();
        random = Simulator.random(seed);
        changesKeys = happens(30);
    }

    /** Plays the seeds, prints how often each thing happened, and returns the story of each scenario that broke an invariant. */
    static List<String> play(long from, int count) {
        Map<String, Integer> counts = new ConcurrentSkipListMap<>();
        List<String> violations = new CopyOnWriteArrayList<>();
        AtomicLong next = new AtomicLong(from);
        Concurrently.run(Collections.nCopies(Integer.getInteger("simulator.threads", 2), () -> {
            for (long seed = next.getAndIncrement(); seed < from + count; seed = next.getAndIncrement()) {
                try (BatchFixture shop = new BatchFixture()) {
                    var scenario = new CorrectedFiles(shop, seed, counts);
                    try {
                        scenario.play();
                    } catch (AssertionError | RuntimeException violation) {
                        violations.add(
                                "seed %d: %s%n  %s".formatted(seed, violation, String.join("\n  ", scenario.story)));
                    }
                }
            }
            return violations;
        }));
        System.out.println("-Dsimulator.from=" + from + " -Dsimulator.count=" + count + ": " + counts);
        return violations;
    }

    private void play() {
        File first = upload(faultyLines(), null);
        if (happens(65)) {
            approve(first);
            work(random.nextInt(3));
        }
        correct(first);
        for (int moves = random.nextInt(9); moves > 0; moves--) {
            File file = happens(40) ? files.getLast() : pick(files);
            switch (random.nextInt(changesKeys ? 10 : 13)) {
                case 0, 1, 2 -> approve(file);
                case 3, 4 -> correct(file);
                case 5 -> work(1 + random.nextInt(3));
                case 6 -> cancel(file);
                case 7 -> {
                    if (happens(50)) {
                        cancel(files.getLast());
                    }
                    files.forEach(this::resume);
                }
                case 8 -> withdraw(file);
                case 9 -> declineNextSend();
                case 10 -> uploadUnlinked(file);
                default -> checkAgain(file);
            }
        }
        finish();
        check();
    }

    private List<Line> faultyLines() {
        List<Line> lines = new ArrayList<>();
        for (int left = happens(50) ? 2 + random.nextInt(3) : 11 + random.nextInt(4); left > 0; left--) {
            int customer = ++customers;
            lines.add(new Line(customer, happens(10) ? null : "k-" + customer, pick(CENTS), happens(10)));
        }
        if (happens(20)) {
            lines.add(new Line(++customers, pick(lines).key, pick(CENTS), false));
        }
        return lines;
    }

    /** The whole file, or only what was changed. Some customers are removed, and one may be added. */
    private void correct(File old) {
        boolean isWhole = happens(60);
        List<Line> lines = new ArrayList<>();
        for (Line line : old.lines) {
            Line fixed = fix(line);
            if (!happens(15) && (isWhole || !fixed.equals(line))) {
                lines.add(fixed);
            }
        }
        if (lines.isEmpty() || happens(30)) {
            lines.add(new Line(++customers, "k-" + customers, pick(CENTS), false));
        }
        upload(lines, old);
    }

    private Line fix(Line line) {
        String ownKey = "k-" + line.customer;
        String key = line.key != null && line.key.startsWith(ownKey + ".") ? line.key : ownKey;
        if (line.key == null && happens(20)) {
            return line;
        }
        return new Line(
                line.customer,
                changesKeys && happens(20) ? ownKey + "." + files.size() : key,
                happens(25) ? pick(CENTS) : line.cents,
                line.isMistyped && happens(20));
    }

    private void uploadUnlinked(File old) {
        List<Line> lines = old.lines.stream()
                .filter(line -> !line.isValid(old.lines) || happens(70))
                .map(this::fix)
                .toList();
        if (!lines.isEmpty()) {
            upload(lines, null);
        }
    }

    private File upload(List<Line> lines, @Nullable File corrected) {
        var info = new BatchUploads.FileInfo(
                StoreFixture.SHOP, "ann", "refunds.csv", HEADER, ",", null, corrected == null ? null : corrected.id);
        long id = shop.store
                .engine
                .batchUploads
                .upload(
                        info,
                        IntStream.range(0, lines.size())
                                .mapToObj(i -> lines.get(i).toBatchLine(i + 2))
                                .iterator(),
                        Sha256.hex("file " + files.size()))
                .batch()
                .id();
        File file = add(id, corrected);
        file.isCorrection = corrected != null;
        say(
                corrected == null ? "uploaded" : "corrected",
                file,
                (corrected == null ? "" : corrected.id + " with ") + lines);
        return file;
    }

    private File add(long id, @Nullable File earlier) {
        Set<String> submitted = batchByKey().keySet();
        shop.checkUploads();
        var file = new File(id, shop.lines(id).stream().map(Line::of).toList(), submitted);
        if (earlier != null) {
            file.ancestors.add(earlier);
            file.ancestors.addAll(earlier.ancestors);
        }
        files.add(file);
        return file;
    }

    private @Nullable File checkAgain(File old) {
        if (!(shop.batches.checkAgain(old.id, ANN) instanceof CommandResult.Done(Batch batch))
                || files.stream().anyMatch(file -> file.id == batch.id())) {
            return null;
        }
        File file = add(batch.id(), old);
        file.isCorrection = batch.correctsId() != null;
        if (!approved.contains(old) && !isReplaced(old) && !file.lines.isEmpty()) {
            file.customers.addAll(old.customers);
            old.customers.clear();
        }
        say("checked again", old, "as " + file.id + " with " + file.lines);
        return file;
    }

    /** The approver confirms no warning that says the customer may have been paid, or has taken a voucher. */
    private boolean approve(File file) {
        FileChanges.Dropped dropped = shop.batches
                .compare(Scope.ALL, file.id)
                .map(FileChanges::dropped)
                .filter(_ -> happens(50))
                .orElse(null);
        if (approved.contains(file)
                || !(shop.batches.start(
                                file.id,
                                BOB,
                                "" + find(file).digest(),
                                Set.of(LineWarning.KEY_USED),
                                dropped == null ? null : dropped.digest())
                        instanceof CommandResult.Done)) {
            return false;
        }
        say(
                file.isCorrection ? "approved a correction" : "approved",
                file,
                dropped == null ? "" : "not owed: " + dropped.digest());
        assertThat(approved)
                .as("newer approved files with a key of this one")
                .noneMatch(newer -> newer.id > file.id && shareKey(newer, file));
        approved.add(file);
        if (dropped != null) {
            dropped.first().forEach(older -> noticed.add(Line.of(older.line()).customer));
        }
        return true;
    }

    private static boolean shareKey(File one, File other) {
        return one.lines.stream()
                .anyMatch(line -> line.key != null && other.lines.stream().anyMatch(same -> line.key.equals(same.key)));
    }

    private boolean resume(File file) {
        return find(file).state() == BatchState.PAUSED
                && shop.batches.resume(file.id, ANN) instanceof CommandResult.Done
                && say("resumed", file, "");
    }

    private void cancel(File file) {
        boolean isBeingCorrected =
                shop.batches.findCorrection(Scope.ALL, file.id).isPresent();
        if (find(file).state() == BatchState.CANCELLED
                || !(shop.batches.cancel(file.id, ANN, "wrong") instanceof CommandResult.Done)) {
            return;
        }
        say("cancelled", file, "");
        if (approved.contains(file)) {
            excused.addAll(file.customers);
        } else if (!isBeingCorrected) {
            file.customers.clear();
        }
    }

    private void withdraw(File file) {
        int index = random.nextInt(Math.max(1, file.lines.size()));
        CancellationResult result =
                shop.store.engine.withdrawals.withdrawLine(Scope.ALL, file.id, index + 1, "ann", "voucher");
        if (result instanceof CancellationResult.Cancelled
                || result instanceof CancellationResult.CancelledBeforeRequest) {
            Line line = file.lines.get(index);
            say("withdrew a line", file, line);
            customersWith(other -> other.key != null && other.key.equals(line.key))
                    .forEach(customer -> {
                        excused.add(customer);
                        noticed.add(customer);
                    });
        }
    }

    private void declineNextSend() {
        shop.provider.onNextCall(send -> {
            story.add("declined " + send.key());
            excused.add(customerOf(send));
            return new ProviderResult(new ProviderOutcome.Declined("card_gone"), new Response("402", null, "{}"));
        });
    }

    private void work(int steps) {
        int done = 0;
        while (done < steps && (runner.advanceStartedBatches() || shop.sendRound() > 0)) {
            done++;
        }
        runner.countUnpaidLines();
        story.add(done + " steps of work");
    }

    /** Operators approve and resume whatever the product lets them, in any order, and then look at the inbox. */
    private void finish() {
        for (boolean hasMoved = true; hasMoved; ) {
            work(100);
            List<File> open = new ArrayList<>(files);
            Collections.shuffle(open, random);
            hasMoved = open.stream().anyMatch(file -> approve(file) || resume(file) || noticeOutdated(file));
        }
        for (Batch batch : shop.batches.listWithUnhandledLines(Scope.ALL, 100)) {
            File unpaid = checkAgain(files.stream()
                    .filter(file -> file.id == batch.id())
                    .findAny()
                    .orElseThrow());
            assertThat(unpaid)
                    .as("the lines of batch %d in the inbox", batch.id())
                    .isNotNull();
            unpaid.lines.forEach(line -> noticed.add(line.customer));
            // It may be a correction, and would then keep us from looking at an earlier version.
            shop.batches.cancel(unpaid.id, ANN, "only looked");
        }
    }

    private boolean noticeOutdated(File file) {
        if (shop.batches.listPausedOrAwaitingApproval(Scope.ALL, 100).stream()
                .noneMatch(batch -> batch.id() == file.id && batch.outdatedBy() != null)) {
            return false;
        }
        say("found an outdated preview", file, "");
        file.lines.forEach(line -> noticed.add(line.customer));
        cancel(file);
        return true;
    }

    private void check() {
        List<String> open = shop.store.transactions.read(
                tx -> tx.fetchValues(REFUND_JOBS.OPERATION_KEY, REFUND_JOBS.CLOSED_AT.isNull()));
        assertThat(open).as("open refunds").isEmpty();
        Map<String, Long> batchByKey = batchByKey();
        List<Integer> paid = shop.provider.movements().stream()
                .map(CorrectedFiles::customerOf)
                .toList();
        assertThat(paid).as("the customers who were paid").doesNotHaveDuplicates();
        for (SendRequest send : shop.provider.movements()) {
            String key = send.key().operationKey().value();
            List<File> payers = approved.stream()
                    .filter(file -> file.id == batchByKey.get(key))
                    .toList();
            assertThat(payers.stream().flatMap(file -> file.lines.stream()))
                    .as("the approved lines that may have paid %s", key)
                    .anyMatch(line -> line.customer == customerOf(send)
                            && line.cents == send.amount().minor());
            assertThat(approved)
                    .as("corrections that were uploaded before %s was submitted", key)
                    .noneMatch(file -> file.isCorrection
                            && file.ancestors.containsAll(payers)
                            && !file.submittedBefore.contains(key));
        }
        counts.merge("payouts", paid.size(), Integer::sum);
        if (!approved.isEmpty()) {
            File last = approved.getLast();
            // A key that two customers have shared belongs to whoever is paid first.
            assertThat(last.lines.stream()
                            .filter(line -> line.isValid(last.lines) && !excused.contains(line.customer))
                            .filter(line -> customersWith(other -> line.key.equals(other.key))
                                            .count()
                                    == 1)
                            .map(Line::customer))
                    .as("the customers of the last approved file")
                    .allMatch(paid::contains);
        }
        assertThat(files.stream().flatMap(file -> file.customers.stream()))
                .as("the customers who must be paid or noticed")
                .allMatch(customer -> paid.contains(customer) || noticed.contains(customer));
    }

    private boolean isReplaced(File old) {
        return approved.stream().anyMatch(file -> file.isCorrection && file.ancestors.contains(old))
                || find(old).replacedBy() != null;
    }

    private Stream<Integer> customersWith(Predicate<Line> which) {
        return files.stream()
                .flatMap(file -> file.lines.stream())
                .filter(which)
                .map(Line::customer)
                .distinct();
    }

    private static int customerOf(SendRequest send) {
        return Integer.parseInt(send.providerPaymentId().substring("debit-".length()));
    }

    private Map<String, Long> batchByKey() {
        return shop.store.transactions.read(tx -> tx.select(REFUND_JOBS.OPERATION_KEY, REFUND_JOBS.BATCH_ID)
                .from(REFUND_JOBS)
                .fetchMap(REFUND_JOBS.OPERATION_KEY, REFUND_JOBS.BATCH_ID));
    }

    private Batch find(File file) {
        return shop.batches.find(Scope.ALL, file.id).orElseThrow();
    }

    private boolean say(String what, File file, Object detail) {
        counts.merge(what, 1, Integer::sum);
        return story.add(file.id + ": " + what + " " + detail);
    }

    private boolean happens(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
