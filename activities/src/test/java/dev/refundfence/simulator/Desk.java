package dev.refundfence.simulator;

import static dev.refundfence.simulator.Product.PAYMENT;
import static dev.refundfence.simulator.Product.PROVIDER;

import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.SettlementLine;
import dev.refundfence.refund.Sha256;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import dev.refundfence.store.payment.Payments;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.store.query.WorkList;
import dev.refundfence.store.review.Approvals;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.Resolutions;
import dev.refundfence.store.review.Reviews;
import dev.refundfence.store.settlement.SettlementFile;
import dev.refundfence.store.settlement.SettlementFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The product as operators reach it; see {@link Product}. Two rules live in the application, which this module cannot use, and are
 * repeated here: when a decision needs a second operator, and when a refund's page warns of other money.
 */
final class Desk {

    static final String FIRST = "ann";
    static final String SECOND = "bob";

    /** Something that the product lists for a person to decide. */
    record Case(String key, String reason) {}

    /** A refund's page, which may be out of date by now. {@code warns}: it shows other money that may have paid the debt. */
    record Page(Request request, boolean warns, ExpectedVersion seen) {}

    enum Verb {
        BOOK,
        NOTHING_MOVED,
        TRANSFER,
        SEND_AGAIN,
        LOOK_AGAIN,
        DISMISS
    }

    /** A decision. Only a booking has an id and an amount. */
    record Command(Verb verb, String id, long cents) {
        Command(Verb verb) {
            this(verb, null, 0);
        }
    }

    /** The product's answer to a decision. */
    sealed interface Answer {
        record Applied() implements Answer {}

        record Waits(long proposal) implements Answer {}

        record TooEarly(Duration retryAfter) implements Answer {}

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
    private int commands;

    Desk(Product product) {
        this.product = product;
        transactions = product.transactions;
        resolutions = new Resolutions(transactions, any -> product.gateway.contract());
    }

    /** Without returns and holds, which are listed but say of no sum that it is in doubt. */
    List<Case> cases() {
        return new WorkList(transactions)
                .page(null, WorkList.Order.AGE, 0, 100).stream()
                        .filter(item -> !item.reason().equals(WorkList.RETURNED)
                                && !item.reason().startsWith(WorkList.HELD))
                        .map(item -> new Case(item.operationKey(), item.reason()))
                        .toList();
    }

    Page open(Request request) {
        RefundKey key = Product.key(request);
        Payments.StoredPayment payment =
                new Payments(transactions).find(key.scope(), PAYMENT).orElseThrow();
        boolean warns = payment.outsideMinor() > 0
                || new RefundQueries(transactions)
                        .paidOrOpen(key.scope(), PAYMENT, 0, 100).stream()
                                .anyMatch(other -> !other.operationKey().equals(request.key));
        return new Page(request, warns, new Reviews(transactions).snapshot(key).seen());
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
            case DISMISS -> Resolution.DISMISS;
        };
        Proposal proposal = new Proposal(
                page.seen(),
                resolution,
                new Proposal.Grounds("the dashboard", "decision " + ++commands),
                command.id() == null ? null : new Proposal.Moved(command.id(), command.cents()),
                FIRST);
        boolean needsTwo = switch (command.verb()) {
            case LOOK_AGAIN -> false;
            case SEND_AGAIN, TRANSFER -> true;
            case BOOK, NOTHING_MOVED, DISMISS -> Math.max(page.request().cents, command.cents()) > Truth.THRESHOLD;
        };
        return switch (needsTwo ? resolutions.propose(proposal) : resolutions.applyAlone(proposal)) {
            case ResolutionAnswer.Applied applied -> new Answer.Applied();
            case ResolutionAnswer.AwaitingApproval waiting -> new Answer.Waits(waiting.id());
            case ResolutionAnswer.TooEarly early -> new Answer.TooEarly(early.retryAfter());
            default -> new Answer.Refused();
        };
    }

    boolean approve(long proposal) {
        product.tick();
        return resolutions.approve(proposal, SECOND) instanceof ResolutionAnswer.Applied;
    }

    /** Approves or rejects a refund that is held for that. Returns whether it was. */
    boolean answerRequest(Request request, boolean approve) {
        product.tick();
        Approvals approvals = new Approvals(transactions, Product.LIMITS);
        RefundKey key = Product.key(request);
        Approvals.Waiting waiting = approvals.waiting(key);
        return waiting != null
                && Approvals.Answer.APPLIED
                        == (approve
                                ? approvals.approve(key, waiting.digest(), SECOND)
                                : approvals.reject(key, waiting.digest(), "not owed", FIRST));
    }

    void setPause(boolean paused, String reason) {
        product.tick();
        new ProviderControls(transactions)
                .change(PROVIDER, new ProviderControl.Change(paused, null), new ProviderControl.By(FIRST, reason));
    }

    void upload(List<Line> file) {
        product.tick();
        List<SettlementLine> lines = new ArrayList<>();
        for (Line line : file) {
            SettlementLine.Status status = switch (line.entry()) {
                case PAID -> SettlementLine.Status.SUCCEEDED;
                case FAILED -> SettlementLine.Status.FAILED;
                case RETURNED -> SettlementLine.Status.RETURNED;
                // The application's readers of reports pass over chargebacks.
                case CHARGEBACK -> null;
            };
            if (status != null) {
                lines.add(line(lines.size() + 1, line, status));
            }
        }
        if (lines.isEmpty()) {
            return;
        }
        SettlementFiles files = new SettlementFiles(transactions);
        String hash = Sha256.hex("file " + ++commands);
        SettlementFile stored = files.begin(
                new SettlementFile.Content(
                        PROVIDER, Stage.ACCOUNT, hash, "plain", "file", lines.size(), null, null, null),
                FIRST);
        files.add(stored.id(), 0, lines);
        files.markStored(stored.id());
        files.compare(files.find(stored.id()), key -> {});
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
