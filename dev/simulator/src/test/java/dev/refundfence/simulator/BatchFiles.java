package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The shop and the operators who refund from files, and the batch runner. A line becomes a {@link Request} when the product accepts or
 * refuses it, and the {@link Checker} then applies to it. Until then, the shop may request a refund for the same item singly.
 */
final class BatchFiles {

    private static final int MOST_FILES = 3;

    private static final class FileLine {
        final String key;
        final int item;

        /** Null for all that is left. */
        final Long cents;

        /** What the preview has said; null until then. */
        LineResult shown;

        /** Null until the started batch has accepted or refused the line. */
        Request request;

        FileLine(String key, int item, Long cents) {
            this.key = key;
            this.item = item;
            this.cents = cents;
        }

        int payment() {
            return Truth.paymentOf(item);
        }

        boolean isPayable() {
            return shown != null && shown.verdict().isPayable();
        }

        boolean isAccepted() {
            return request != null && request.acceptedAt > 0;
        }

        boolean isSetAside() {
            return isPayable() && request != null && request.acceptedAt == 0;
        }
    }

    private static final class File {
        long id;
        Asker asker;
        Instant uploadedAt;
        List<FileLine> lines;
        boolean isChecked;
        boolean isStarted;
        boolean isApproved;
        boolean isCancelled;
        boolean isCheckedAgain;

        /** The file whose unpaid lines this one checks again; null for an upload. */
        File source;
    }

    private final Truth truth;
    private final Provider provider;
    private final Product product;
    private final BatchDesk desk;
    private final Registrar registrar;
    private final Shop shop;
    private final Checker checker;
    private final Violations violations;
    private final List<File> files = new ArrayList<>();

    BatchFiles(
            Truth truth,
            Provider provider,
            Product product,
            Registrar registrar,
            Shop shop,
            Checker checker,
            Violations violations) {
        this.truth = truth;
        this.provider = provider;
        this.product = product;
        this.registrar = registrar;
        this.shop = shop;
        this.checker = checker;
        this.violations = violations;
        desk = new BatchDesk(product);
    }

    /** A file with new keys, and one line for each amount of a move such as {@code 30+all}. */
    boolean upload(Move move, Asker asker) {
        List<FileLine> lines = new ArrayList<>();
        for (String amount : move.how().split("\\+")) {
            lines.add(new FileLine(
                    "f" + (files.size() + 1) + "-" + (lines.size() + 1),
                    truth.item((move.which() + lines.size()) % Truth.SHOP_ITEMS),
                    amount.equals("all") ? null : Long.valueOf(Long.parseLong(amount) * 100)));
        }
        shop.listen();
        return lines.stream().allMatch(line -> isOwed(line.item) && !waitsInAFile(line.item)) && upload(asker, lines);
    }

    /**
     * The last file comes again under the same keys, with the lines that it has left unused. Nobody asks why a line was set aside, so only
     * the new preview can warn that its item is paid.
     */
    boolean uploadCorrected(Move move) {
        if (files.isEmpty()) {
            return false;
        }
        File last = files.getLast();
        shop.listen();
        if (move.how().equals("again")) {
            return checkAgain(last);
        }
        List<FileLine> lines = last.lines.stream()
                .filter(line -> line.isSetAside() || (last.isCancelled && !line.isAccepted() && isOwed(line.item)))
                .map(line -> new FileLine(line.key, line.item, move.how().equals("all") ? null : line.cents))
                .toList();
        return !lines.isEmpty() && upload(last.asker, lines);
    }

    /** The product chooses the lines, whoever has paid their items meanwhile, and gives them their keys. */
    private boolean checkAgain(File source) {
        Long id = files.size() == MOST_FILES ? null : desk.checkAgain(source.id, source.asker == Asker.OPERATOR);
        if (id == null) {
            return false;
        }
        source.isCheckedAgain = true;
        source.isCancelled |= !source.isStarted;
        File file = new File();
        file.id = id;
        file.asker = source.asker;
        file.source = source;
        file.lines = new ArrayList<>();
        file.uploadedAt = truth.now;
        files.add(file);
        truth.say("File %d is checked again as file %d.".formatted(files.indexOf(source) + 1, files.size()));
        check();
        return true;
    }

    private static FileLine copyFromSource(File file, String key) {
        FileLine old = file.source.lines.stream()
                .filter(line -> key.startsWith(line.key))
                .findAny()
                .orElseThrow();
        return new FileLine(key, old.item, old.cents);
    }

    private boolean isOwed(int item) {
        return truth.requests(request -> request.item == item && !request.heard.isUnpaid())
                .isEmpty();
    }

    private boolean waitsInAFile(int item) {
        return files.stream()
                .filter(file -> !file.isCancelled)
                .flatMap(file -> file.lines.stream())
                .anyMatch(line -> line.item == item && line.request == null);
    }

    private boolean upload(Asker asker, List<FileLine> lines) {
        if (files.size() == MOST_FILES) {
            return false;
        }
        File file = new File();
        file.asker = asker;
        file.lines = lines;
        file.id = desk.upload(
                asker == Asker.OPERATOR,
                lines.stream()
                        .map(line -> desk.line(
                                line.key, line.payment(), line.cents, !registrar.isRegistered(line.payment())))
                        .toList());
        file.uploadedAt = truth.now;
        files.add(file);
        truth.say("%s uploads file %d: %s."
                .formatted(
                        asker == Asker.OPERATOR ? "An operator" : "The shop",
                        files.size(),
                        lines.stream()
                                .map(line -> "%s for item %d as %s"
                                        .formatted(line.cents == null ? "all" : euros(line.cents), line.item, line.key))
                                .toList()));
        check();
        return true;
    }

    /** A check that needs a silent provider is finished later. */
    private void check() {
        for (File file : files(any -> !any.isChecked && !any.isCancelled)) {
            desk.check();
            provider.endCall();
            file.isChecked = desk.find(file.id).digest() != null;
            for (LineResult shown : desk.lines(file.id)) {
                if (shown.line() > file.lines.size()) {
                    file.lines.add(copyFromSource(file, shown.key()));
                }
                FileLine line = file.lines.get(shown.line() - 1);
                if (line.shown == null) {
                    line.shown = shown;

                    truth.say("  The preview says of %s: %s %s.".formatted(line.key, shown.verdict(), shown.amount()));
                }
            }
            if (file.isChecked) {
                checkLinesForAll(file);
            }
        }
    }

    /** The preview fixes the amount of a line for all that is left. */
    private void checkLinesForAll(File file) {
        List<FileLine> payable = file.lines.stream().filter(FileLine::isPayable).toList();
        long cents =
                payable.stream().mapToLong(line -> line.shown.amount().minor()).sum();
        payable.stream()
                .filter(line -> line.cents == null)
                .forEach(line -> checker.allIsResolved(line.payment(), cents));
    }

    /** Whoever starts a file confirms the lines of the preview's warnings only if all are owed, and looks at no other line. */
    boolean start(Move move) {
        File file = move.pick(files(any -> any.isChecked && !any.isStarted && !any.isCancelled));
        if (file == null) {
            return false;
        }
        shop.listen();
        Batch batch = desk.find(file.id);
        if (!desk.start(batch, file.lines.stream().noneMatch(this::isWarnedAndPaid))) {
            return false;
        }
        file.isStarted = true;
        file.isApproved = batch.needsApproval();
        return truth.say("File " + (files.indexOf(file) + 1) + " is started.");
    }

    private boolean isWarnedAndPaid(FileLine line) {
        return line.shown.verdict() == LineVerdict.NEEDS_CONFIRMATION
                && (!isOwed(line.item) || truth.gone(payout -> payout.item == line.item) > 0);
    }

    boolean cancel(Move move) {
        File file = move.pick(files(any -> !any.isCancelled));
        if (file == null || !desk.cancel(file.id)) {
            return false;
        }
        file.isCancelled = true;

        for (FileLine line : file.lines) {
            if (line.isAccepted()) {
                noteCancel(line.request);
            }
        }
        return truth.say("An operator cancels file " + (files.indexOf(file) + 1) + ".");
    }

    private static void noteCancel(Request request) {
        request.isOfCancelledBatch = true;
        request.isWithdrawn |= request.sends == 0;
        request.waitsForBatchRunner = request.sends == 0;
    }

    /** The runner takes one step, or as many as it can. Returns whether it has done anything. */
    boolean run(Move move) {
        return move.how().equals("step") ? step() : run();
    }

    /** The runner does all that it can. It is never late by more than a few moves, so this comes before any time passes. */
    boolean run() {
        boolean hasMoved = false;
        while (!violations.endScenario() && step()) {
            hasMoved = true;
        }
        return hasMoved;
    }

    private boolean step() {
        if (files.isEmpty()) {
            return false;
        }
        check();
        shop.listen();
        if (!desk.step()) {
            return false;
        }
        truth.say("The batch runner takes a step.");
        shop.listen();
        truth.requests.forEach(request -> request.waitsForBatchRunner = false);
        List<Request> accepted = new ArrayList<>();
        for (File file : files(any -> any.isStarted)) {
            desk.resume(file.id);
            for (LineResult result : desk.lines(file.id)) {
                FileLine line = file.lines.get(result.line() - 1);
                if (line.request == null && result.verdict().isPayable() && isOf(file, line)) {
                    accept(file, line, result.amount().minor());
                    accepted.add(line.request);
                } else if (line.request == null && result.verdict() == LineVerdict.REFUSED) {
                    refuse(file, line, result);
                }
            }
        }
        accepted.forEach(request -> checker.accepted(request));
        return true;
    }

    private boolean isOf(File file, FileLine line) {
        return Long.valueOf(file.id).equals(product.batchOf(line.key));
    }

    private void accept(File file, FileLine line, long cents) {
        truth.say("  %s becomes a refund of %s.".formatted(line.key, euros(cents)));
        boolean needsApproval = shop.needsApproval(file.asker, line.payment(), cents);

        Request request = newRequest(file, line, cents);
        request.needsApproval = needsApproval;
        request.approved = file.isApproved;
        request.heard = Heard.ACCEPTED;
        request.acceptedAt = truth.lines.size();
        registrar.register(line.payment());
        request.isForAll = line.cents == null;
    }

    private void refuse(File file, FileLine line, LineResult result) {
        truth.say("  %s is refused: %s.".formatted(line.key, result.code()));
        if (!truth.requests(other -> other.key.equals(line.key) && other.acceptedAt > 0)
                .isEmpty()) {
            return;
        }
        newRequest(file, line, result.amount() == null ? 0 : result.amount().minor());
        if (line.isPayable()) {
            registrar.register(line.payment());
        }
    }

    /** It replaces the refused request of an earlier file under the same key. */
    private Request newRequest(File file, FileLine line, long cents) {

        line.request = new Request(line.key, file.asker, line.item, cents, file.uploadedAt);
        line.request.isLine = true;
        line.request.requester = "batch " + file.id;
        truth.requests.removeIf(earlier -> earlier.key.equals(line.key));
        truth.requests.add(line.request);
        return line.request;
    }

    /** When all work has ended. */
    void atEnd() {

        for (File file : files(any -> any.isStarted)) {
            Batch batch = desk.find(file.id);
            if (batch.state() != BatchState.CANCELLED && batch.acceptedLines() < batch.lines()) {
                violations.inAnyTier("a line of a started batch is neither accepted nor refused", "" + batch.state());
            }
            for (FileLine line : file.lines) {
                if (isLeftUnpaid(line)
                        && !file.isCheckedAgain
                        && !isInLaterFile(file, line)
                        && !desk.isInInbox(file.id)) {
                    violations.inTiers1And2(
                            line.payment(), "the inbox lacks a line that a started batch has not paid", line.key);
                }
            }
        }
    }

    /** That file is checked for the line instead. */
    private boolean isInLaterFile(File file, FileLine line) {
        return files(later -> later.isStarted && later.id > file.id).stream()
                .flatMap(later -> later.lines.stream())
                .anyMatch(other -> other.key.equals(line.key));
    }

    /** Whether every request under the line's key and its successors was refused or has failed. */
    private boolean isLeftUnpaid(FileLine line) {
        boolean isPaymentRefunded = line.shown.verdict() == LineVerdict.ALREADY_REFUNDED
                && truth.payoutsOf(line.payment(), any -> true).stream()
                                .mapToLong(payout -> payout.cents)
                                .sum()
                        >= truth.captured[line.payment()];
        return !isPaymentRefunded
                && truth.requests(request -> request.key.startsWith(line.key) && request.acceptedAt > 0).stream()
                        .allMatch(request -> request.heard == Heard.FAILED && !request.closedByHand);
    }

    private List<File> files(Predicate<File> which) {
        return files.stream().filter(which).toList();
    }
}
