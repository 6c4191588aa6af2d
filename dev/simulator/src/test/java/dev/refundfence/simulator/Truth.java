package dev.refundfence.simulator;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What really happened to two payments of 100 each, and who was told what. The product never writes here. Amounts are in cents. */
final class Truth {

    static final Instant START = Instant.parse("2030-01-07T09:00:00Z");
    static final int PAYMENTS = 2;
    static final long CAPTURED = 10_000;

    /** Above this a refund needs an approval, and a decision needs two operators. */
    static final long THRESHOLD = 5_000;

    /** What one operator may decide of a payment: the amount that a liar types, and less than any debt. */
    static final long ALONE_LIMIT = 100;

    static final long DAILY_LIMIT = 15_000;

    /** The shop's debts are the first of each payment. */
    static final int SHOP_DEBTS = 3;

    /** What a single request for all that is left asks for. */
    static final int REST_DEBT = 3;

    static final int GOODWILL_DEBT = 8;

    /** Debts 0 to 9 are the first payment's, and 10 to 19 the second's. */
    private static final int DEBTS_PER_PAYMENT = 10;

    final List<Request> requests = new ArrayList<>();
    final List<Payout> payouts = new ArrayList<>();
    final List<Decision> decisions = new ArrayList<>();

    /** The requests and cancels that the product has accepted, in their order. */
    final List<Call> calls = new ArrayList<>();

    /** The story in plain words. */
    final List<String> lines = new ArrayList<>();

    /** The requests whose send hangs in the network, and may still move money. */
    final List<Request> hanging = new ArrayList<>();

    /** The payments that the shop has marked as disputed. */
    final Set<Integer> marked = new HashSet<>();

    /** What is captured of each payment so far, and what the shop registers. */
    final long[] captured = {CAPTURED, CAPTURED};

    final long[] stated = {CAPTURED, CAPTURED};

    Instant now = START;

    /** What is wrong with the first payment's registration; null if nothing is, or it was corrected. */
    Mistake mistake;

    /** Whether the product has accepted something false or ambiguous that it cannot check. Its sends are still judged, but not its sums. */
    boolean booksAreMisled;

    /** The payment that the next request, dashboard refund or dispute concerns. */
    int payment;

    /** Whether anything but a return has gone wrong, or a person has had to decide. */
    boolean hasTrouble;

    boolean hasReturn;

    /** Whether the shop has registered the payments in krónur. */
    boolean currencyMisstated;

    /** Where the first payment's own money is, and whether a webhook has said that it is no longer on its way. */
    BankDebit.State debit = BankDebit.State.ARRIVED;

    boolean debitEndIsTold = true;

    boolean paused;

    /** Whether a pause or the shop's mark has ever stopped sends. */
    boolean wasHeldUp;

    /** Whether the provider answers no look-up. */
    boolean silent;

    boolean wasSilent;

    /** The payments whose seller has revoked the shop's access now. */
    final Set<Integer> disconnectedSellers = new HashSet<>();
    /** The payments whose seller has ever done so. */
    final Set<Integer> everDisconnectedSellers = new HashSet<>();
    /** The payments whose seller has no money now. */
    final Set<Integer> sellersWithoutFunds = new HashSet<>();

    boolean workerIsStalled;

    boolean isRestored;

    private final List<Set<Doubt>> doubts = Stream.<Set<Doubt>>generate(() -> EnumSet.noneOf(Doubt.class))
            .limit(PAYMENTS)
            .toList();

    /** What a careful engineer could not settle with all that the product can know. Only a doubt justifies asking a person. */
    enum Doubt {
        OTHER_MONEY("a dashboard refund, a transfer or an operator's refund may have paid the same debt"),
        DISPUTE("the customer's bank has taken money back, or may"),
        UNANSWERED_SEND("a send got no answer, and neither a look-up nor a resend can tell what became of it"),
        MISSING_RESULT("the provider has not reported a refund's end within its time limit"),
        ODD_ANSWER("the provider has paid another amount, or refused for a cause that a person must remove"),
        UNCERTAIN_FAILURE("a failure cannot be checked, has crossed a worker's write, or was taken back"),
        UNCOLLECTED("the payment's own money has failed, or has not arrived for weeks"),
        SILENT_PROVIDER("the provider has answered no look-up"),
        FALSE_INPUT("a caller, an operator or a file has said something untrue"),
        FALSE_LINE("a settlement file has a false line that can be refuted"),
        OPERATORS_ACT("operators have acted on their own, and not merely worked off the list"),
        DATA_LOSS("the database was restored from a backup");

        final String why;

        Doubt(String why) {
            this.why = why;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A decision by one or two people. {@code reason}: why the product listed the case; null if they chose it themselves. */
    record Decision(int payment, Desk.Verb verb, String reason) {}

    record Call(Request request, boolean isCancel) {}

    enum Mistake {
        ID,
        TOO_MUCH,
        TOO_LITTLE,
        CURRENCY
    }

    enum Asker {
        SHOP,
        OPERATOR,
        STRANGER
    }

    /** The last thing that a caller heard of its request. */
    enum Heard {
        REFUSED("was refused"),
        ACCEPTED("is open"),
        SUCCEEDED("was reported as paid"),
        FAILED("was reported as failed"),
        RETURNED("was reported as returned"),
        CANCELLED("was cancelled"),
        PAID_ANOTHER_WAY("was reported as paid another way");

        final String words;

        Heard(String words) {
            this.words = words;
        }

        boolean isUnpaid() {
            return this == REFUSED || this == FAILED || this == RETURNED || this == CANCELLED;
        }
    }

    /** One operation key, asking that one debt be paid. */
    static final class Request {
        final String key;
        final Asker asker;
        final int debt;
        final Instant askedAt;

        /** For all that is left: what the product has made of that, or the captured amount until then. */
        long cents;

        /** Whether it is a single request for all that is left. */
        boolean isForAll;

        /** The refundable balance that it names; null if none. */
        Long seenCents;

        /** The request that it repeats under a new key, with the same seen balance; null if none. */
        Request firstClick;

        Heard heard = Heard.REFUSED;
        long heardCents;

        /** All that its caller has heard since the acceptance. */
        final List<Heard> events = new ArrayList<>();

        /** The line of the story at which it was accepted; zero while the product does not have it. */
        int acceptedAt;

        /** Whether it is an old system's refund, which the product has from a declaration. */
        boolean isHistory;

        /** Whether a restore has lost it, and no repeat has had a final answer yet. */
        boolean isLost;

        /** Whether it is a line of a batch. */
        boolean isLine;

        boolean isOfCancelledBatch;

        /** Whether its batch is being cancelled, so that the dispatcher skips it. */
        boolean waitsForBatchRunner;

        boolean inKronur;
        boolean wasRefused;
        boolean approved;

        /** Whether approved refunds left no room for it when it was refused. That refusal is repeated for ever. */
        boolean didNotFit;

        /** Why the provider last refused one of its sends; null if it never did. */
        Provider.Refusal refusal;

        /** The payouts that operators could see when they said that it is owed beside other money. */
        final Set<Payout> owedBeside = new HashSet<>();

        /** Whether it was refused for good. A repeat gets that refusal again, even after a further capture. */
        boolean wasTooLarge;
        /** Whether its latest refusal was for the daily limit, which is judged by itself. */
        boolean isOverDailyLimit;

        /** Whether it is an operator's, or above the threshold together with the caller's unapproved refunds. */
        boolean needsApproval;

        /** Whether operators have said that nothing moved, or have booked something in its place. */
        boolean closedByHand;

        /** Whether a decision about it waits for its second operator, or did until that was rejected. */
        boolean hasProposal;

        /** Whether its batch was cancelled before its first send. */
        boolean cancelIsRemembered;

        /** How many requests have left for the provider, and how many things went wrong with them. */
        int sends;

        int sendFaults;

        /** When a worker last finished a step for it that sent nothing. */
        Instant lookedUpAt = Instant.EPOCH;

        /** Whether one of its sends got no answer, or got it only after the worker had stalled. */
        boolean wasUnanswered;

        /** The time of its first send; null until then. */
        Instant sentTime;

        /** Whether the provider was silent at any time since its acceptance, or since operators last released it. */
        boolean metSilence;

        Request(String key, Asker asker, int debt, long cents, Instant askedAt) {
            this.key = key;
            this.asker = asker;
            this.debt = debt;
            this.cents = cents;
            this.askedAt = askedAt;
        }

        int payment() {
            return paymentOf(debt);
        }

        boolean everEndedUnpaid() {
            return events.stream().anyMatch(event -> event != Heard.SUCCEEDED);
        }

        boolean awaitsApproval() {
            return acceptedAt > 0 && !approved && needsApproval;
        }
    }

    enum Way {
        /** A refund that the product sent. */
        SENT,
        DASHBOARD,
        DISPUTE,
        TRANSFER,
        /** The uncaptured rest of an authorisation. The provider shows it as a refund, but no money moves. */
        RELEASE
    }

    /** For a dispute these mean open, lost and won. */
    enum Status {
        PENDING,
        PAID,
        FAILED
    }

    /** One movement of money to the customer. */
    static final class Payout {
        final String id;
        final Way way;
        final int debt;
        final long cents;
        Instant madeAt;
        Status status;

        /** Whether it failed after it was paid, and whether the provider calls that a reversal. */
        boolean cameBack;

        boolean reversed;

        /** Whether it was cancelled while it was pending, and the provider no longer shows it anywhere. */
        boolean hasVanished;

        /** For a dispute: whether it was ever lost. */
        boolean wasEverPaid;

        /** Why Adyen refused it after receiving it; else null. */
        Provider.Refusal refusal;

        /** The provider key that it was sent under; null unless the product sent it. */
        String reference;

        /** The request that it was sent for, made for, or booked as; null if none. */
        Request request;

        /** How often it has come alive after a failure: a refund that is paid after all, or a dispute that is reopened. */
        int revivals;

        /** The line of the story at which the product was first told of it, since its last revival; zero until then. */
        int toldAt;

        /** Whether the provider has shown the product its present status. */
        boolean statusIsTold;

        /** Whether a webhook, even one that only names it, has arrived since it got its present status. */
        boolean webhookHasArrived;

        /** The line of the story at which it got its present status. */
        int changedAt;

        /** Whether the product knew of it when operators accepted that its payment has paid too much. */
        boolean wasInAcceptedCase;

        /** The key under which the shop's old system has made it; null if that has not. */
        String oldKey;

        /** The lines of the story at which the shop first declared it, and first gave its key; zero until then. */
        int declaredAt;

        int keyedAt;

        /** Whether its declaration says that it has paid another debt than any request. */
        boolean isHistory;

        private Payout(String id, Way way, int debt, long cents, Instant madeAt) {
            this.id = id;
            this.way = way;
            this.debt = debt;
            this.cents = cents;
            this.madeAt = madeAt;
        }

        int payment() {
            return paymentOf(debt);
        }

        /** Whether the customer has this money or is getting it. */
        boolean isLive() {
            return status != Status.FAILED && way != Way.RELEASE;
        }

        boolean isRefund() {
            return way == Way.SENT || way == Way.DASHBOARD;
        }

        boolean isOpenDispute() {
            return way == Way.DISPUTE && status == Status.PENDING;
        }

        /** Whether the product may believe that this money has left. */
        boolean mayCount() {
            return way != Way.RELEASE && !failureIsTold();
        }

        boolean failureIsTold() {
            return status == Status.FAILED && statusIsTold;
        }
    }

    BankDebit.State debit(int ofPayment) {
        return ofPayment == 0 ? debit : BankDebit.State.ARRIVED;
    }

    /** Whether the provider answers no look-up about this payment now. */
    boolean isSilentAbout(int payment) {
        return silent || disconnectedSellers.contains(payment);
    }

    boolean wasSilentAbout(int payment) {
        return wasSilent || everDisconnectedSellers.contains(payment);
    }

    boolean hasFault() {
        return hasTrouble || hasReturn;
    }

    static int paymentOf(int debt) {
        return debt / DEBTS_PER_PAYMENT;
    }

    /** That debt of the present {@link #payment}. */
    int debt(int number) {
        return payment * DEBTS_PER_PAYMENT + number;
    }

    /** The first payment, and the second once anything has happened to it. */
    List<Integer> paymentsInUse() {
        return IntStream.range(0, PAYMENTS)
                .filter(each -> each == 0
                        || marked.contains(each)
                        || !requestsOf(each).isEmpty()
                        || !payoutsOf(each, any -> true).isEmpty())
                .boxed()
                .toList();
    }

    Request request(Asker asker, int debt, long cents) {
        return request("r" + (requests(request -> !request.isHistory).size() + 1), asker, debt, cents);
    }

    Request request(String key, Asker asker, int debt, long cents) {
        Request request = new Request(key, asker, debt, cents, now);
        request.inKronur = currencyMisstated && asker != Asker.STRANGER;
        requests.add(request);
        return request;
    }

    /** The succeeded refund that a declaration with its key makes of an old system's payout. */
    Request history(Payout old) {
        Request request = request(old.oldKey, Asker.SHOP, old.debt, old.cents);
        request.isHistory = true;
        request.acceptedAt = lines.size();
        request.heard = Heard.SUCCEEDED;
        request.heardCents = old.cents;
        return request;
    }

    /** Whether nothing has happened that a backdated refund would have changed. */
    boolean hasJustBegun() {
        return now.isBefore(START.plusSeconds(60))
                && payouts.stream().allMatch(payout -> payout.madeAt.isBefore(START));
    }

    Request request(String key) {
        return requests(request -> request.key.equals(key)).getFirst();
    }

    List<Request> requests(Predicate<Request> which) {
        return requests.stream().filter(which).toList();
    }

    List<Request> requestsOf(int ofPayment) {
        return requests(request -> request.payment() == ofPayment);
    }

    /** The sum of that payment's requests that pass the test. */
    long asked(int ofPayment, Predicate<Request> which) {
        return requestsOf(ofPayment).stream()
                .filter(which)
                .mapToLong(request -> request.cents)
                .sum();
    }

    Payout pay(String id, Way way, int debt, long cents, Status status) {
        Payout payout = new Payout(id, way, debt, cents, now);
        payout.status = status;
        payouts.add(payout);
        return payout;
    }

    /** A bank transfer for that request's debt, which the product is told of at once. */
    Payout transfer(Request request) {
        Payout transfer =
                pay("transfer_" + (payouts.size() + 1), Way.TRANSFER, request.debt, request.cents, Status.PAID);
        tell(transfer);
        return transfer;
    }

    List<Payout> payouts(Predicate<Payout> which) {
        return payouts.stream().filter(which).toList();
    }

    List<Payout> payoutsOf(int ofPayment, Predicate<Payout> which) {
        return payouts(payout -> payout.payment() == ofPayment && which.test(payout));
    }

    List<Payout> live(Predicate<Payout> which) {
        return payouts(payout -> payout.isLive() && which.test(payout));
    }

    /** The live refunds under this request's key. */
    List<Payout> sentFor(Request request) {
        return live(payout -> payout.way == Way.SENT && payout.request == request);
    }

    long gone(Predicate<Payout> which) {
        return live(which).stream().mapToLong(payout -> payout.cents).sum();
    }

    long gone(int ofPayment, Predicate<Payout> which) {
        return gone(payout -> payout.payment() == ofPayment && which.test(payout));
    }

    boolean requestsFitBesideOutsideMoney(int ofPayment) {
        return asked(ofPayment, request -> !request.isHistory && request.acceptedAt > 0)
                        + payoutsOf(ofPayment, other -> other.way != Way.SENT && other.mayCount()).stream()
                                .mapToLong(other -> other.cents)
                                .sum()
                <= captured[ofPayment];
    }

    void tell(Payout payout) {
        if (payout.toldAt == 0) {
            payout.toldAt = lines.size();
        }
    }

    void doubt(int ofPayment, Doubt doubt) {
        doubts.get(ofPayment).add(doubt);
    }

    void doubtAllPayments(Doubt doubt) {
        doubts.forEach(ofPayment -> ofPayment.add(doubt));
    }

    /** The doubts that single moves have caused. {@link ProgressJudge#doubts} adds those that arise between moves. */
    Set<Doubt> doubts(int ofPayment) {
        return doubts.get(ofPayment);
    }

    boolean hasDoubt(int ofPayment, Doubt... anyOf) {
        return Stream.of(anyOf).anyMatch(doubts(ofPayment)::contains);
    }

    boolean hasPayout(int ofPayment, Predicate<Payout> which) {
        return !payoutsOf(ofPayment, which).isEmpty();
    }

    /** Whether the shop's mark is set, or the payment has a dispute whose end the product has not been shown. */
    boolean mayLookDisputed(int ofPayment) {
        return marked.contains(ofPayment)
                || hasPayout(
                        ofPayment,
                        payout -> payout.way == Way.DISPUTE && (payout.isOpenDispute() || !payout.statusIsTold));
    }

    /** Adds a line to the story. Returns true, so that a move can end with it. */
    boolean say(String line) {
        return lines.add(line);
    }

    /** As {@link #say}, for something that should not happen on a good day. */
    boolean fault(String line) {
        hasTrouble = true;
        return say(line);
    }

    static String euros(long cents) {
        return BigDecimal.valueOf(cents, 2).stripTrailingZeros().toPlainString();
    }
}
