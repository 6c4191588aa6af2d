package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.batch.LineWarning;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The shop and the operators who refund from files, and the batch runner. A line becomes a {@link Request} when the product accepts or
 * rejects it, and the {@link Checker} then applies to it. Until then, the shop may request a refund for the same item singly.
 */
final class BatchFiles {

    private static final int MOST_FILES = 3;

    private static final class FileLine {
        /** As the file lists it. Its refund may get a successor of this key. */
        final String key;

        final int item;

        /** Null for all that is left. */
        final Long cents;

        /** What the preview has said; null until then. */
        LineResult shown;

        /** Null unless this file's batch has submitted the line. */
        Request request;

        boolean isRejected;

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

        boolean isWaiting() {
            return request == null && !isRejected;
        }

        boolean isSetAside() {
            return isPayable() && isRejected;
        }

        /** Whether the refund is for the amount that this line asks for. */
        boolean isAmountOf(Request refund) {
            return cents == null
                    ? refund.isForAll
                            || (shown.amount() != null && shown.amount().minor() == refund.cents)
                    : cents == refund.cents;
        }
    }

    private static final class File {
        long id;
        Asker asker;
        Instant uploadedAt;
        List<FileLine> lines;
        boolean isChecked;
        boolean isApproved;
        boolean isPaused;
        boolean isCancelled;

        /** The line of the scenario at which it was started; zero until then. */
        int startedAt;

        Set<LineWarning> confirmed;

        /** The file whose unpaid lines this one checks again; null for an upload. */
        File source;

        boolean isStarted() {
            return startedAt > 0;
        }

        boolean lists(String key) {
            return lines.stream().anyMatch(line -> line.key.equals(key));
        }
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

    /** By key, the line of the scenario at which an operator last marked it as handled. A later refund under the key removes the mark. */
    private final Map<String, Integer> handledAt = new HashMap<>();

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

    /** A file lists the key of a single request that was rejected, has failed, has come back or was cancelled. */
    boolean uploadUsedKey(Move move) {
        shop.listen();
        Request used = move.pick(truth.requests(request ->
                request.asker == Asker.SHOP && !request.isLine && isOwed(request.item) && !waitsInAFile(request.item)));
        if (used == null) {
            return false;
        }
        if (used.isWithdrawn) {
            truth.withdrawnKeys.add(used.key);
        }
        Long cents = switch (move.how()) {
            case "same" -> used.isForAll ? null : Long.valueOf(used.cents);
            case "all" -> null;
            default -> Long.valueOf(move.cents());
        };
        return upload(Asker.SHOP, List.of(new FileLine(used.key, used.item, cents)));
    }

    /**
     * A file comes again under the same keys: whole, or with the lines that look unpaid. Nobody asks why a line was set aside or remembers a
     * withdrawal, so only the product can stop those lines.
     */
    boolean uploadCorrected(Move move) {
        File old = move.pick(files.reversed());
        if (old == null) {
            return false;
        }
        shop.listen();
        if (move.how().equals("again")) {
            return checkAgain(old);
        }
        List<FileLine> lines = old.lines.stream()
                .filter(line -> move.how().equals("whole") || line.isSetAside() || isOwed(line.item))
                .map(line -> new FileLine(line.key, line.item, move.how().equals("all") ? null : line.cents))
                .toList();
        return !lines.isEmpty() && upload(old.asker, lines);
    }

    /** The product chooses the lines, whoever has paid their items meanwhile. */
    private boolean checkAgain(File old) {
        Long id = files.size() == MOST_FILES ? null : desk.checkAgain(old.id, old.asker == Asker.OPERATOR);
        if (id == null || !files(known -> known.id == id).isEmpty()) {
            return false;
        }
        old.isCancelled |= !old.isStarted();
        long sourceId = desk.find(id).sourceId();
        File file = new File();
        file.id = id;
        file.asker = old.asker;
        file.source = files(any -> any.id == sourceId).getFirst();
        file.lines = new ArrayList<>();
        file.uploadedAt = truth.now;
        files.add(file);
        truth.say("File %d is checked again as file %d.".formatted(number(old), number(file)));
        check();
        return true;
    }

    private static FileLine copyFromSource(File file, String refundKey) {
        FileLine old = file.source.lines.stream()
                .filter(line -> line.key.equals(Truth.firstKey(refundKey)))
                .findAny()
                .orElseThrow();
        return new FileLine(old.key, old.item, old.cents);
    }

    private boolean isOwed(int item) {
        return truth.requests(request -> request.item == item && !request.heard.isUnpaid())
                .isEmpty();
    }

    private boolean waitsInAFile(int item) {
        return files.stream()
                .filter(file -> !file.isCancelled)
                .flatMap(file -> file.lines.stream())
                .anyMatch(line -> line.item == item && line.isWaiting() && !truth.isWithdrawn(line.key));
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
            Batch batch = desk.find(file.id);
            file.isChecked = batch.digest() != null;
            file.isCancelled = batch.state() == BatchState.CANCELLED;
            for (LineResult shown : desk.lines(file.id)) {
                if (shown.line() > file.lines.size()) {
                    file.lines.add(copyFromSource(file, shown.key()));
                }
                FileLine line = file.lines.get(shown.line() - 1);
                if (line.shown == null) {
                    line.shown = shown;
                    truth.say("  The preview says of %s: %s %s %s."
                            .formatted(shown.key(), shown.verdict(), shown.warnings(), shown.amount()));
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

    /** A careful approver looks only at the lines that may be paid, and confirms every other warning without a look. */
    boolean start(Move move) {
        File file = move.pick(files(any -> any.isChecked && !any.isStarted() && !any.isCancelled));
        if (file == null) {
            return false;
        }
        shop.listen();
        Set<LineWarning> confirmed = EnumSet.allOf(LineWarning.class);
        if (move.how().equals("unconfirmed")) {
            confirmed.clear();
        } else if (file.lines.stream().anyMatch(this::isWarnedAndPaid)) {
            confirmed.remove(LineWarning.MAY_BE_PAID);
        }
        Batch batch = desk.find(file.id);
        if (!desk.start(batch, confirmed)) {
            return false;
        }
        truth.say("File %d is started, and confirms %s.".formatted(number(file), confirmed));
        file.startedAt = truth.lines.size();
        file.isApproved = batch.needsApproval();
        file.confirmed = confirmed;
        return true;
    }

    private boolean isWarnedAndPaid(FileLine line) {
        return line.shown.warnings().contains(LineWarning.MAY_BE_PAID)
                && (!isOwed(line.item) || truth.paidFor(line.item) > 0);
    }

    boolean pause(Move move) {
        File file = move.pick(files(any -> any.isStarted() && !any.isPaused && !any.isCancelled));
        if (file == null || !desk.pause(file.id, move.how().equals("operator"))) {
            return false;
        }
        file.isPaused = true;
        return truth.say("The %s pauses file %d.".formatted(move.how(), number(file)));
    }

    boolean resume(Move move) {
        File file = move.pick(files(any -> any.isPaused));
        if (file != null) {
            resume(file);
        }
        return file != null;
    }

    void resumeAll() {
        files(file -> file.isPaused).forEach(this::resume);
    }

    private void resume(File file) {
        file.isPaused = false;
        desk.resume(file.id);
        truth.say("An operator resumes file " + number(file) + ".");
    }

    boolean cancel(Move move) {
        File file = move.pick(files(any -> !any.isCancelled));
        shop.listen();
        if (file == null || !desk.cancel(file.id)) {
            return false;
        }
        truth.say("An operator cancels file " + number(file) + ".");
        file.isCancelled = true;
        file.isPaused = false;
        openRefunds(file).forEach(request -> request.isOfCancelledBatch = true);
        shop.listen();
        openRefunds(file).forEach(checker::cancelRejected);
        return true;
    }

    private static List<Request> openRefunds(File file) {
        return file.lines.stream()
                .map(line -> line.request)
                .filter(request -> request != null && request.heard == Heard.ACCEPTED)
                .toList();
    }

    /** A customer takes a voucher. The shop or an operator cancels the line's key, or an operator withdraws the line on its page. */
    boolean withdraw(Move move) {
        record Listed(File file, FileLine line) {}
        Listed listed = move.pick(files.reversed().stream()
                .flatMap(file -> file.lines.stream().map(line -> new Listed(file, line)))
                .filter(any -> !truth.isWithdrawn(any.line().key))
                .filter(any -> !move.how().equals("page") || isOfferedOnPage(any.file(), any.line()))
                .toList());
        if (listed == null) {
            return false;
        }
        FileLine line = listed.line();
        shop.listen();
        boolean isWithdrawn = switch (move.how()) {
            case "shop" -> desk.cancelKey(line.key);
            case "operator" -> desk.cancelKeyAsOperator(line.key);
            default -> desk.withdrawLine(listed.file().id, line.shown.line());
        };
        if (!isWithdrawn) {
            truth.say("It is too late to withdraw %s (%s).".formatted(line.key, move.how()));
            checker.withdrawalRejected(line.key, line.payment());
            return true;
        }
        truth.say("%s is withdrawn (%s).".formatted(line.key, move.how()));
        truth.withdrawnKeys.add(line.key);
        shop.listen();
        checker.lineWithdrawn(line.key);
        return true;
    }

    private boolean isOfferedOnPage(File file, FileLine line) {
        return line.shown != null
                && desk.lines(file.id).get(line.shown.line() - 1).hasOwnKey();
    }

    /** An operator takes a batch out of the inbox. That says nothing about the lines whose refund is still open. */
    boolean markHandled(Move move) {
        Map<Long, Integer> inbox = files.isEmpty() ? Map.of() : desk.unpaidLinesInInbox();
        File file = move.pick(files(any -> inbox.containsKey(any.id)));
        if (file == null) {
            return false;
        }
        shop.listen();
        if (!desk.markHandled(file.id, inbox.get(file.id))) {
            return truth.say("The unpaid lines of file " + number(file) + " have changed, so nothing is marked.");
        }
        truth.say("An operator marks the unpaid lines of file " + number(file) + " as handled.");
        file.lines.stream()
                .filter(line -> truth.acceptedUnder(line.key).stream().noneMatch(any -> any.heard == Heard.ACCEPTED))
                .forEach(line -> handledAt.put(line.key, truth.lines.size()));
        return true;
    }

    /** The runner takes one step, or does all that it can. */
    boolean run(Move move) {
        if (move.how().equals("step")) {
            return step();
        }
        run();
        // Even without a step, the unpaid lines were counted.
        return !files(File::isStarted).isEmpty();
    }

    /** The runner does all that it can. It is never late by more than a few moves, so this comes before any time passes. */
    boolean run() {
        boolean hasMoved = false;
        while (!violations.endScenario() && step()) {
            hasMoved = true;
        }
        if (!files.isEmpty()) {
            desk.countUnpaidLines();
        }
        files(file -> file.isCancelled).forEach(this::requireNothingLeftToCancel);
        return hasMoved;
    }

    /** A cancel that the product rejects changes nothing, so it can serve as a question. */
    private void requireNothingLeftToCancel(File file) {
        for (Request request : openRefunds(file)) {
            if (product.cancel(request) == Product.Cancellation.CANCELLED) {
                violations.inTiers1And2(request.payment(), "a cancelled batch has stopped cancelling", request.key);
            }
        }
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
        List<Request> accepted = new ArrayList<>();
        for (File file : files(File::isStarted)) {
            if (!file.isPaused) {
                desk.resume(file.id);
            }
            for (LineResult result : desk.lines(file.id)) {
                FileLine line = file.lines.get(result.line() - 1);
                if (line.isWaiting() && isSubmitted(file, result)) {
                    accept(file, line, result);
                    accepted.add(line.request);
                } else if (line.isWaiting() && result.verdict() == LineVerdict.REJECTED) {
                    reject(file, line, result);
                }
            }
        }
        accepted.forEach(request -> checker.accepted(request));
        return true;
    }

    /** A line whose key was withdrawn before may be stored as a cancelled refund, which asks for nothing. */
    private boolean isSubmitted(File file, LineResult result) {
        return Long.valueOf(file.id).equals(product.batchOf(result.key()))
                && !(truth.isWithdrawn(result.key())
                        && product.plan().states().get(result.key()) == RefundState.CANCELLED);
    }

    private void accept(File file, FileLine line, LineResult result) {
        long cents = result.amount().minor();
        truth.say("  %s becomes a refund of %s.".formatted(result.key(), euros(cents)));
        if (file.isPaused || file.isCancelled) {
            violations.inAnyTier("a line is submitted after a pause or a cancel", result.key());
        }
        if (!file.confirmed.containsAll(line.shown.warnings())) {
            violations.inAnyTier("a line with an unconfirmed warning is submitted", result.key());
        }
        boolean needsApproval = shop.needsApproval(file.asker, line.payment(), cents);
        Request request = newRequest(file, line, result);
        request.needsApproval = needsApproval;
        request.approved = file.isApproved;
        request.heard = Heard.ACCEPTED;
        request.acceptedAt = truth.lines.size();
        request.isForAll = line.cents == null;
        line.request = request;
        handledAt.remove(line.key);
        registrar.register(line.payment());
    }

    private void reject(File file, FileLine line, LineResult result) {
        truth.say("  %s is rejected: %s.".formatted(result.key(), result.code()));
        line.isRejected = true;
        // The product cannot fetch a disconnected seller's payment, and rejects the line with that explanation.
        boolean sellerHasDisconnected = truth.events(line.payment()).contains("seller disconnected");
        if (RejectionCode.PAYMENT_UNKNOWN.word().equals(result.code()) && !sellerHasDisconnected) {
            violations.inAnyTier("a line that brings its payment is rejected for an unknown payment", result.key());
        }
        if (truth.requests(other -> other.key.equals(result.key()) && other.acceptedAt > 0)
                .isEmpty()) {
            newRequest(file, line, result);
        }
        if (line.isPayable()) {
            registrar.register(line.payment());
        }
    }

    /** It replaces an earlier request that was rejected under the same key. */
    private Request newRequest(File file, FileLine line, LineResult result) {
        long cents = result.amount() == null ? 0 : result.amount().minor();
        Request request = new Request(result.key(), file.asker, line.item, cents, file.uploadedAt);
        request.isLine = true;
        request.requester = "batch " + file.id;
        truth.requests.removeIf(earlier -> earlier.key.equals(request.key));
        truth.requests.add(request);
        return request;
    }

    /** When all work has ended. */
    void atEnd(Supplier<List<Case>> refundsInInbox) {
        if (files.isEmpty()) {
            return;
        }
        run();
        Map<Long, Integer> inbox = desk.unpaidLinesInInbox();
        Set<String> unpaidKeys = new HashSet<>();
        for (File file : files(File::isStarted)) {
            Batch batch = desk.find(file.id);
            if (batch.state() != BatchState.CANCELLED && batch.acceptedLines() < batch.lines()) {
                violations.inAnyTier("a line of a started batch is neither accepted nor rejected", "" + batch.state());
            }
            for (FileLine line : file.lines) {
                if (mustBeInInbox(file, line) && !hasOwnItem(line, refundsInInbox) && unpaidKeys.add(line.key)) {
                    requireInInbox(line, unpaidKeys, inbox);
                }
            }
        }
    }

    private boolean mustBeInInbox(File file, FileLine line) {
        return !isPaid(file, line)
                && !truth.isWithdrawn(line.key)
                && handledAt.getOrDefault(line.key, 0) < file.startedAt;
    }

    /** For example, a refund that has come back is in the inbox by itself. */
    private static boolean hasOwnItem(FileLine line, Supplier<List<Case>> inbox) {
        return inbox.get().stream()
                .anyMatch(
                        item -> item.key() != null && Truth.firstKey(item.key()).equals(line.key));
    }

    /** The inbox shows only a number for each batch. Those of the files that list unpaid lines must add up to them. */
    private void requireInInbox(FileLine line, Set<String> unpaidKeys, Map<Long, Integer> inbox) {
        if (countInInbox(Set.of(line.key), inbox) == 0 || countInInbox(unpaidKeys, inbox) < unpaidKeys.size()) {
            violations.inTiers1And2(
                    line.payment(), "an approved line is not paid, withdrawn, handled or in the inbox", line.key);
        }
    }

    private int countInInbox(Set<String> keys, Map<Long, Integer> inbox) {
        return files(file -> keys.stream().anyMatch(file::lists)).stream()
                .mapToInt(file -> inbox.getOrDefault(file.id, 0))
                .sum();
    }

    /** Whether a refund under the line's key has its amount, or that of a file that was started later. The {@link Checker} follows it. */
    private boolean isPaid(File file, FileLine line) {
        List<FileLine> versions = files(other -> other.startedAt >= file.startedAt).stream()
                .flatMap(other -> other.lines.stream())
                .filter(other -> other.key.equals(line.key))
                .toList();
        return versions.stream().anyMatch(this::isPaymentRefunded)
                || truth.acceptedUnder(line.key).stream()
                        .filter(refund -> !refund.heard.isUnpaid())
                        .anyMatch(refund -> versions.stream().anyMatch(version -> version.isAmountOf(refund)));
    }

    private boolean isPaymentRefunded(FileLine line) {
        return line.shown.verdict() == LineVerdict.ALREADY_REFUNDED
                && truth.payoutsOf(line.payment(), any -> true).stream()
                                .mapToLong(payout -> payout.cents)
                                .sum()
                        >= truth.captured[line.payment()];
    }

    private int number(File file) {
        return files.indexOf(file) + 1;
    }

    private List<File> files(Predicate<File> which) {
        return files.stream().filter(which).toList();
    }
}
