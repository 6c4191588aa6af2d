package dev.refundfence.simulator;

import static dev.refundfence.simulator.Product.PROVIDER;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.OperatorPermissions;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.settlement.SettlementFile;
import dev.refundfence.engine.settlement.SettlementFiles;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.simulator.Truth.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The product as operators reach it; see {@link Product}. */
final class Desk {

    static final String FIRST = "ann";
    static final String SECOND = "bob";

    static final Function<String, Set<OperatorPermissions.Role>> STAFF = StoreFixture.staff(Map.of(
            FIRST, Set.of(OperatorPermissions.Role.REVIEWER), SECOND, Set.of(OperatorPermissions.Role.APPROVER)));

    private static final List<String> FOLLOW_UPS =
            List.of(WaitsFor.Simple.RETURNED.word(), WaitsFor.Simple.UNPAID.word(), Reviews.OpenReview.BALANCE_CHANGED);

    /** Something that the product lists for a person to decide. {@code key} is null if it is about the payment. */
    record Case(int payment, String key, String reason, Long proposal) {

        /** False for an unpaid refund or a hold, which say of no sum that it is in doubt. */
        boolean isCase() {
            return !FOLLOW_UPS.contains(reason) && !reason.startsWith(WaitsFor.Held.PREFIX);
        }
    }

    /**
     * An outflow on a page.
     *
     * @param reference the id of its payout, if the product knows that
     * @param counts whether it lowers the balance
     * @param key of the refund that it pays; null if none
     */
    record Listed(
            long id,
            String reference,
            long cents,
            boolean isTransfer,
            boolean counts,
            boolean isConfirmed,
            boolean isPending,
            boolean inDoubt,
            String key) {}

    /** An open case on a page. {@code key} is null if it is about the payment. */
    record Difference(long id, CaseReason reason, String key) {}

    /**
     * The page of a refund, or with a null {@code request} of a payment. It may be out of date by now.
     *
     * @param offers the decisions that apply, although the product may still reject them
     *
     */
    record Page(
            int payment,
            Request request,
            String version,
            Set<Verb> offers,
            List<Listed> outflows,

            List<Difference> differences) {}

    enum Verb {
        BOOK(Resolution.CONFIRM_SUCCEEDED),
        NOTHING_MOVED(Resolution.CONFIRM_NOTHING_MOVED),
        TRANSFER(Resolution.PAID_ANOTHER_WAY),
        SEND_AGAIN(Resolution.SEND_AGAIN),
        LOOK_AGAIN(Resolution.LOOK_UP_AGAIN),
        BOTH_OWED(Resolution.BOTH_OWED),
        ALREADY_PAID(Resolution.ALREADY_PAID),
        CONFIRM(Resolution.CONFIRM_OUTFLOW),
        DISMISS(Resolution.DISMISS_OUTFLOW),
        ACCEPT(Resolution.ACCEPT_DIFFERENCE),
        RECORD_TRANSFER(Resolution.RECORD_TRANSFER),
        CLOSE_DISPUTE(Resolution.CLOSE_DISPUTE);

        final Resolution resolution;

        Verb(Resolution resolution) {
            this.resolution = resolution;
        }
    }

    /** A decision. {@code id} is that of a payout. {@code number} is an amount in cents, or the id of an outflow or a case. */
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
                case ALREADY_PAID -> "it is already paid";
                case CONFIRM -> "confirm " + id;
                case DISMISS -> "dismiss " + Objects.requireNonNullElse(id, "its outflow");
                case ACCEPT -> "accept the difference";
                case RECORD_TRANSFER -> "record a transfer";
                case CLOSE_DISPUTE -> "close the dispute " + id;
            };
        }
    }

    /** The product's answer to a decision. */
    sealed interface Answer {
        record Applied() implements Answer {}

        record Waits(long proposal) implements Answer {}

        record TooEarly(Duration retryAfter) implements Answer {}

        record LookUpFirst() implements Answer {}

        record Rejected(String why) implements Answer {}
    }

    enum Entry {
        PAID,
        FAILED,
        RETURNED,
        CHARGEBACK
    }

    /** A line of a settlement file. {@code providerKey} is null if it names none. */
    record Line(Entry entry, String id, long cents, int payment, String providerKey) {}

    private final Product product;
    private final Engine engine;
    private final Resolutions resolutions;

    private final Map<Subject, Page> pages = new HashMap<>();
    private long pagesAsOf;
    private List<Case> inbox = List.of();
    private List<String> inboxFacts = List.of();
    private int commands;

    Desk(Product product) {
        this.product = product;
        engine = product.engine;

        resolutions = engine.resolutions;
    }

    /** The list as people see it. It is slow to read, so it is kept until a row that it is made of changes. */
    List<Case> inbox() {
        List<String> facts = product.inboxFacts();
        if (!facts.equals(inboxFacts)) {
            inboxFacts = facts;
            inbox =
                    product
                            .stage
                            .readOnly(() -> engine.workList.page(Scope.ALL, null, WorkList.SortOrder.AGE, 0, 100))
                            .stream()
                            .map(item -> new Case(
                                    Product.payment(item.paymentId()),
                                    item.operationKey(),
                                    item.reason(),
                                    item.awaitingApproval()))
                            .toList();
        }
        return inbox;
    }

    /** Whether a case with this reason says that two payouts may be one item, or exceed the payment. */
    static boolean isOverpayment(String reason) {
        return reason.equals(CaseReason.PAID_TWICE.word()) || reason.equals(CaseReason.EXCEEDS_CAPTURED.word());
    }

    Situation situation(Request request) {
        return product.situations(List.of(request)).get(request);
    }

    /** Returns whether the refund has left the inbox. */
    boolean markHandled(Request request) {
        product.tick();
        long id = engine.refundQueries
                .details(Scope.ALL, Product.key(request))
                .refund()
                .id();
        return engine.workList.markHandled(Scope.ALL, List.of(id), FIRST, "nothing more is owed") == 1;
    }

    void reportTopUp() {
        product.reportTopUp();
    }

    /** Null if the product does not have the refund. */
    Page open(Request request) {
        return open(request.payment(), request);
    }

    /** Null if the payment is not registered. */
    Page open(int payment) {
        return open(payment, null);
    }

    private Page open(int payment, Request request) {
        // Most tries of a decision end at the page, so it is kept until anything else uses the database.
        if (pagesAsOf != product.stage.transactions()) {
            pages.clear();
        }
        Page page = pages.computeIfAbsent(subject(payment, request), subject -> {
            ReviewState standing = product.stage.readOnly(() -> resolutions.reviewState(Scope.ALL, subject));
            return standing == null ? null : page(payment, request, standing);
        });
        pagesAsOf = product.stage.transactions();
        return page;
    }

    private static Page page(int payment, Request request, ReviewState standing) {
        List<Resolution> choices =
                standing.choices().stream().map(ReviewState.Choice::resolution).toList();
        return new Page(
                payment,
                request,
                standing.version(),
                Stream.of(Verb.values())
                        .filter(verb -> choices.contains(verb.resolution))
                        .collect(Collectors.toSet()),
                standing.outflows().stream().map(Desk::listed).toList(),
                standing.cases().stream()
                        .filter(stored -> !stored.accepted())
                        .map(stored -> new Difference(stored.id(), stored.reason(), stored.operationKey()))
                        .toList());
    }

    private static Listed listed(PaymentBooks.OutflowEntry entry) {
        Outflow outflow = entry.outflow();
        return new Listed(
                outflow.id(),
                outflow.reference(),
                entry.countedMinor(),
                outflow.kind() == OutflowKind.TRANSFER,
                outflow.state() != OutflowState.REVERSED,
                outflow.state() == OutflowState.CONFIRMED,
                outflow.status().proven() == ReportedRefund.Status.PENDING,
                outflow.status().hasContradictingHint(),
                entry.operationKey());
    }

    private static Subject subject(int payment, Request request) {
        return request == null
                ? new Subject.OfPayment(Product.SHOP, Product.paymentId(payment))
                : new Subject.OfRefund(Product.key(request));
    }

    /** The first operator's decision. */
    Answer decide(Page page, Command command) {
        if (!page.offers().contains(command.verb())) {
            return new Answer.Rejected("it does not apply");
        }
        product.tick();
        Proposal.Details details = switch (command.verb()) {
            case BOOK, RECORD_TRANSFER -> Proposal.Details.forConfirmSucceeded(command.id(), command.number());
            case CONFIRM, DISMISS -> ProposalDetails.ofOutflow(command.number());
            case ACCEPT -> ProposalDetails.ofCase(command.number());
            case CLOSE_DISPUTE ->
                ProposalDetails.ofDispute(command.id(), command.number() == 0 ? null : command.number());
            default -> Proposal.Details.NONE;
        };
        Proposal proposal = new Proposal(
                subject(page.payment(), page.request()),
                page.version(),
                command.verb().resolution,
                details,
                new Proposal.Justification("the dashboard", "decision " + ++commands),
                FIRST);
        return switch (resolutions.propose(Scope.ALL, proposal, Resolutions.DecisionMode.SINGLE)) {
            case ResolutionResult.Applied applied -> new Answer.Applied();
            case ResolutionResult.AwaitingApproval waiting -> new Answer.Waits(waiting.id());
            case ResolutionResult.Rejected early
            when early.retryAfter() != null -> new Answer.TooEarly(early.retryAfter());
            case ResolutionResult.Rejected rejected
            when rejected.obstacle() == ResolutionResult.Obstacle.LOOK_UP_FIRST -> new Answer.LookUpFirst();
            case ResolutionResult.Rejected rejected -> new Answer.Rejected(rejected.detail());
            case ResolutionResult.ProposalRejected rejected -> new Answer.Rejected("it was rejected");
        };
    }

    boolean approve(long proposal) {
        product.tick();
        String effect = engine.reviews
                .proposals(Scope.ALL, List.of(proposal))
                .getFirst()
                .effect();
        return resolutions.approve(Scope.ALL, proposal, effect, SECOND, Resolutions.DecisionMode.SINGLE)
                instanceof ResolutionResult.Applied;
    }

    void reject(long proposal) {
        product.tick();
        resolutions.reject(Scope.ALL, proposal, "we take it from here", SECOND);
    }

    /** Approves or rejects a refund that is held for that. Returns whether it was. */
    boolean answerRequest(Request request, boolean approve) {
        product.tick();
        RefundDetails details = engine.refundQueries.details(Scope.ALL, Product.key(request));
        if (details == null || details.hold() != HoldReason.APPROVAL) {
            return false;
        }
        ReviewState waiting = resolutions.reviewState(Scope.ALL, new Subject.OfRefund(Product.key(request)));
        ResolutionResult answer = approve
                ? resolutions.approve(
                        Scope.ALL, waiting.proposal(), waiting.effect(), SECOND, Resolutions.DecisionMode.SINGLE)
                : resolutions.reject(Scope.ALL, waiting.proposal(), "not owed", FIRST);
        return !(answer instanceof ResolutionResult.Rejected);
    }

    /** Returns whether the refund is cancelled. */
    boolean cancel(Request request) {
        product.tick();
        return engine.refunds.cancel(Product.key(request), new Canceller.Operator(FIRST))
                instanceof CancellationResult.Cancelled;
    }

    /** The balance that the payment's page shows. */
    long refundable(int payment) {
        return product.stage.readOnly(() -> product.refundable(payment)).orElseThrow();
    }

    void setPause(boolean paused, String reason) {
        product.tick();
        var controls = engine.providerControls;
        var change =
                new ProviderControl.Change(paused, null, controls.get(PROVIDER).changedAt());
        controls.change(PROVIDER, change, new ProviderControl.AuditInfo(FIRST, reason));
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
        SettlementFiles files = engine.settlementFiles;
        String hash = Sha256.hex("file " + ++commands);
        SettlementFile stored = files.beginUpload(
                new SettlementFile.Content(
                        PROVIDER, product.account(), hash, "plain", "file", lines.size(), null, null, null, null),
                FIRST);
        files.addLines(stored.id(), 0, lines);
        files.markStored(stored.id());
        files.compareAndStoreEvidence(files.find(stored.id()));
    }

    private SettlementLine line(int number, Line line, SettlementLine.Status status) {
        return new SettlementLine(
                number,
                line.providerKey(),
                line.id(),
                new Money(line.cents(), Product.CURRENCY),
                status,
                product.api.paymentIds(line.payment()),
                "",
                false,
                null);
    }

    /** The key that the refund's first send has or would have. */
    String providerKey(Request request) {
        return product.gateway.contract().key().keyOf(Product.key(request)).value();
    }
}
