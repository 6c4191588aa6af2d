package dev.refundfence.simulator;

import static dev.refundfence.simulator.Product.PAYMENT;
import static dev.refundfence.simulator.Product.PROVIDER;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import dev.refundfence.store.query.WorkList;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.Resolutions;
import dev.refundfence.store.review.Reviews;
import dev.refundfence.store.review.Staff;
import dev.refundfence.store.review.Standing;
import dev.refundfence.store.review.Subject;
import dev.refundfence.store.review.WaitingSends;
import dev.refundfence.store.settlement.SettlementFile;
import dev.refundfence.store.settlement.SettlementFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The product as operators reach it; see {@link Product}. */
final class Desk {

    static final String FIRST = "ann";
    static final String SECOND = "bob";

    private static final Staff STAFF = new Staff(
            Map.of(FIRST, Set.of(Staff.Role.REVIEWER), SECOND, Set.of(Staff.Role.APPROVER)),
            Map.of("EUR", Truth.THRESHOLD, "ISK", Truth.THRESHOLD));

    /** Something that the product lists for a person to decide. {@code key} is null if it is about the payment. */
    record Case(String key, String reason, Long proposal) {}

    /** A refund's page, which may be out of date by now. {@code warns}: it shows other money that may have paid the debt. */
    record Page(Request request, Standing standing) {

        boolean warns() {
            return standing.disputed()
                    || !standing.suspects().isEmpty()
                    || !standing.laterRefunds().isEmpty();
        }
    }

    enum Verb {
        BOOK,
        NOTHING_MOVED,
        TRANSFER,
        SEND_AGAIN,
        LOOK_AGAIN,
        BOTH_OWED,
        ALREADY_PAID,
        CONFIRM,
        DISMISS,
        ACCEPT,
        RECORD_TRANSFER
    }

    /** A decision. Only a booking has an {@code id}. {@code number} is an amount in cents, or the id of an outflow or a case. */
    record Command(Verb verb, String id, long number) {

        Command(Verb verb) {
            this(verb, null, 0);
        }

        String words() {
            return switch (verb) {
                case BOOK -> "book " + Truth.euros(number) + " as " + id;
                case NOTHING_MOVED -> "nothing moved";
                case TRANSFER -> "it is paid by a bank transfer";
                case SEND_AGAIN -> "send it again";
                case LOOK_AGAIN -> "look it up again";
                case BOTH_OWED -> "both are owed";
                case ALREADY_PAID -> "other money has paid it";
                case CONFIRM -> "confirm " + id;
                case DISMISS -> "dismiss " + Objects.requireNonNullElse(id, "its outflow");
                case ACCEPT -> "accept the difference";
                case RECORD_TRANSFER -> "record a transfer";
            };
        }
    }

    /** The product's answer to a decision. */
    sealed interface Answer {
        record Applied() implements Answer {}

        record Waits(long proposal) implements Answer {}

        record TooEarly(Duration retryAfter) implements Answer {}

        record LookUpFirst() implements Answer {}

        record Refused() implements Answer {}
    }

    enum Entry {
        PAID,
        FAILED,
        RETURNED,
        CHARGEBACK
    }

    /** A line of a settlement file. {@code request} is null if it names no key. */
    record Line(Entry entry, String id, long cents, Request request) {}

    private final Product product;
    private final Transactions transactions;
    private final Resolutions resolutions;
    private final Map<Request, Page> pages = new HashMap<>();
    private long pagesAsOf;
    private int commands;

    Desk(Product product) {
        this.product = product;
        transactions = product.transactions;
        resolutions =
                new Resolutions(transactions, any -> product.gateway.contract(), product::read, STAFF, Product.LIMITS);
    }

    /** Without returns and holds, which are listed but say of no sum that it is in doubt. */
    List<Case> cases() {
        return new WorkList(transactions)
                .page(null, WorkList.Order.AGE, 0, 100).stream()
                        .filter(item -> !item.reason().equals(WorkList.RETURNED)
                                && !item.reason().startsWith(WorkList.HELD))
                        .map(item -> new Case(item.operationKey(), item.reason(), item.proposal()))
                        .toList();
    }

    /** The page of a refund, or with null that of the payment. */
    Page open(Request request) {
        // Most tries of a decision end at the page, so it is kept until anything else uses the database.
        if (pagesAsOf != product.stage.transactions()) {
            pages.clear();
        }
        Page page = pages.computeIfAbsent(request, any -> new Page(request, resolutions.standing(subject(request))));
        pagesAsOf = product.stage.transactions();
        return page;
    }

    private static Subject subject(Request request) {
        return request == null
                ? new Subject.OfPayment(Product.SHOP, PAYMENT)
                : new Subject.OfRefund(Product.key(request));
    }

    /** The first operator's decision. */
    Answer decide(Page page, Command command) {
        product.tick();
        Resolution resolution = switch (command.verb()) {
            case BOOK -> Resolution.CONFIRM_SUCCEEDED;
            case NOTHING_MOVED -> Resolution.CONFIRM_NOTHING_MOVED;
            case TRANSFER -> Resolution.PAID_ANOTHER_WAY;
            case SEND_AGAIN -> Resolution.SEND_AGAIN;
            case LOOK_AGAIN -> Resolution.LOOK_UP_AGAIN;
            case BOTH_OWED -> Resolution.BOTH_OWED;
            case ALREADY_PAID -> Resolution.ALREADY_PAID;
            case CONFIRM -> Resolution.CONFIRM_OUTFLOW;
            case DISMISS -> Resolution.DISMISS_OUTFLOW;
            case ACCEPT -> Resolution.ACCEPT_DIFFERENCE;
            case RECORD_TRANSFER -> Resolution.RECORD_TRANSFER;
        };
        Proposal.Details details = switch (command.verb()) {
            case BOOK, RECORD_TRANSFER -> Proposal.Details.booking(command.id(), command.number());
            case ALREADY_PAID, CONFIRM, DISMISS -> Proposal.Details.ofOutflow(command.number());
            case ACCEPT -> Proposal.Details.ofCase(command.number());
            default -> Proposal.Details.NONE;
        };
        Proposal proposal = new Proposal(
                subject(page.request()),
                page.standing().version(),
                resolution,
                details,
                new Proposal.Grounds("the dashboard", "decision " + ++commands),
                FIRST);
        return switch (resolutions.propose(proposal, Resolutions.Manner.SINGLY)) {
            case ResolutionAnswer.Applied applied -> new Answer.Applied();
            case ResolutionAnswer.AwaitingApproval waiting -> new Answer.Waits(waiting.id());
            case ResolutionAnswer.Refused early
            when early.retryAfter() != null -> new Answer.TooEarly(early.retryAfter());
            case ResolutionAnswer.Refused refused
            when refused.obstacle() == ResolutionAnswer.Obstacle.LOOK_UP_FIRST -> new Answer.LookUpFirst();
            default -> new Answer.Refused();
        };
    }

    boolean approve(long proposal) {
        product.tick();
        String effect = new Reviews(transactions)
                .proposals(List.of(proposal))
                .getFirst()
                .effect();
        return resolutions.approve(proposal, effect, SECOND, Resolutions.Manner.SINGLY)
                instanceof ResolutionAnswer.Applied;
    }

    void reject(long proposal) {
        product.tick();
        resolutions.reject(proposal, "we take it from here", SECOND);
    }

    /** Approves or rejects a refund that is held for that. Returns whether it was. */
    boolean answerRequest(Request request, boolean approve) {
        product.tick();
        WaitingSends.Waiting waiting = new WaitingSends(transactions).find(Product.key(request));
        if (waiting == null) {
            return false;
        }
        ResolutionAnswer answer = approve
                ? resolutions.approve(waiting.proposal(), waiting.effect(), SECOND, Resolutions.Manner.SINGLY)
                : resolutions.reject(waiting.proposal(), "not owed", FIRST);
        return !(answer instanceof ResolutionAnswer.Refused);
    }

    void setPause(boolean paused, String reason) {
        product.tick();
        var controls = new ProviderControls(transactions);
        var change =
                new ProviderControl.Change(paused, null, controls.of(PROVIDER).changedAt());
        controls.change(PROVIDER, change, new ProviderControl.By(FIRST, reason));
    }

    void upload(List<Line> file) {
        product.tick();
        List<SettlementLine> lines = new ArrayList<>();
        for (Line line : file) {
            SettlementLine.Status status = switch (line.entry()) {
                case PAID -> SettlementLine.Status.SUCCEEDED;
                case FAILED -> SettlementLine.Status.FAILED;
                case RETURNED -> SettlementLine.Status.RETURNED;
                case CHARGEBACK -> SettlementLine.Status.CHARGEBACK;
            };
            lines.add(line(lines.size() + 1, line, status));
        }
        SettlementFiles files = new SettlementFiles(transactions);
        String hash = Sha256.hex("file " + ++commands);
        SettlementFile stored = files.begin(
                new SettlementFile.Content(
                        PROVIDER, Stage.ACCOUNT, hash, "plain", "file", lines.size(), null, null, null, null),
                FIRST);
        files.add(stored.id(), 0, lines);
        files.markStored(stored.id());
        files.compare(files.find(stored.id()));
    }

    private SettlementLine line(int number, Line line, SettlementLine.Status status) {
        String reference = line.request() == null
                ? null
                : product.gateway
                        .contract()
                        .key()
                        .keyOf(Product.key(line.request()))
                        .value();
        return new SettlementLine(
                number,
                reference,
                line.id(),
                new Money(line.cents(), "EUR"),
                status,
                List.of(StripeApi.INTENT, StripeApi.CHARGE),
                "",
                false,
                null);
    }
}
