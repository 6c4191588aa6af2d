package dev.refundfence.simulator;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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

    /** What one operator may decide of a payment: the amount that a liar types, and less than any item. */
    static final long ALONE_LIMIT = 100;

    static final long DAILY_LIMIT = 15_000;

    /** An item is what a refund is for, such as a jacket. The shop requests refunds for the first items of each payment. */
    static final int SHOP_ITEMS = 3;

    /** What a single request for all that is left asks for. */
    static final int REST_ITEM = 3;

    static final int STRANGER_ITEM = 4;
    static final int GOODWILL_ITEM = 8;

    /** Items 0 to 9 are the first payment's, and 10 to 19 the second's. */
    private static final int ITEMS_PER_PAYMENT = 10;

    final List<Request> requests = new ArrayList<>();
    final List<Payout> payouts = new ArrayList<>();
    /** For each decision by operators, the reason of its case. */
    final List<String> decisions = new ArrayList<>();

    /** The requests and cancels that the product has accepted, in their order. */
    final List<Call> calls = new ArrayList<>();

    /** The scenario in plain words. */
    final List<String> lines = new ArrayList<>();

    /** The requests whose send hangs in the network, and may still move money. */
    final List<Request> hanging = new ArrayList<>();

    /** The keys whose withdrawal the product has confirmed. No successor of them may be paid either. */
    final Set<String> withdrawnKeys = new HashSet<>();

    /** The payments that the shop has marked as disputed. */
    final Set<Integer> marked = new HashSet<>();

    /** What is captured of each payment so far, and what the shop registers. */
    final long[] captured = {CAPTURED, CAPTURED};

    final long[] stated = {CAPTURED, CAPTURED};

    Instant now = START;

    /** What is wrong with the first payment's registration; null if nothing is, or it was corrected. */
    Mistake mistake;

    /** Whether the product has accepted a wrong or ambiguous registration that it cannot check. */
    boolean hasUnverifiableRegistration;

    /** The payment that the next request, dashboard refund or dispute concerns. */
    int payment;

    /** Whether anything has gone wrong. Until then, the simulator skips slow steps that would find nothing to do. */
    boolean hasFault;

    /** Whether the shop has registered the payments in krónur. */
    boolean currencyMisstated;

    /** Where the first payment's own money is, and whether a webhook has said that it is no longer on its way. */
    BankDebit.State debit = BankDebit.State.ARRIVED;

    boolean debitEndIsTold = true;

    boolean paused;

    /** Whether a pause or the shop's mark has ever stopped sends. */
    boolean wasHeldUp;

    /** Whether the provider answers no lookup. */
    boolean silent;

    /** The payments whose seller has revoked the shop's access now. */
    final Set<Integer> disconnectedSellers = new HashSet<>();
    /** The payments whose seller has no money now. */
    final Set<Integer> sellersWithoutFunds = new HashSet<>();

    boolean workerIsStalled;
    /** Whether a worker has ever stalled or died. Its claim can delay a cancel. */
    boolean hasAbandonedClaim;

    boolean isRestored;

    /** The payments about which a caller or an operator has stated something false. */
    final Set<Integer> falseStatements = new HashSet<>();
    /** The payments that the shop has ever marked as disputed, or on which operators have acted without being asked. */
    final Set<Integer> interventions = new HashSet<>();
    /** The payments with a result that the provider has not reported in time, or only in a way that its contract does not vouch for. */
    final Set<Integer> undecidable = new HashSet<>();

    private final List<Set<String>> events =
            Stream.<Set<String>>generate(HashSet::new).limit(PAYMENTS).toList();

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
        REJECTED("was rejected"),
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
            return this == REJECTED || this == FAILED || this == RETURNED || this == CANCELLED;
        }
    }

    /** One operation key, asking that one item be paid. */
    static final class Request {
        final String key;
        final Asker asker;
        final int item;
        final Instant askedAt;

        /** For all that is left: what the product has made of that, or the captured amount until then. */
        long cents;

        /** Whether it is a single request for all that is left. */
        boolean isForAll;

        /** The refundable balance that it names; null if none. */
        Long seenCents;

        /** The request that it repeats under a new key, with the same seen balance; null if none. */
        Request firstClick;

        /** The refund from whose inbox item an operator has made it; null if none. */
        Request madeFrom;

        /** The shop, one batch, or one request at the desk. */
        String requester;

        Heard heard = Heard.REJECTED;
        long heardCents;

        /** All that its caller has heard since the acceptance. */
        final List<Heard> events = new ArrayList<>();

        /** The line of the scenario at which it was accepted; zero while the product does not have it. */
        int acceptedAt;

        /** Whether it is an old system's refund, which the product has from a declaration. */
        boolean isHistory;

        /** Whether a restore has lost it, and no repeat has had a final answer yet. */
        boolean isLost;

        /** Whether it is a line of a batch. */
        boolean isLine;

        boolean isOfCancelledBatch;

        boolean inKronur;
        boolean approved;

        /** Why the provider last rejected one of its sends; null if it never did. */
        Provider.Rejection rejection;

        /** Whether it was rejected for good. A repeat gets that rejection again, even after a further capture. */
        boolean wasTooLarge;
        /** Whether its latest rejection was temporary, such as while a report is checked. */
        boolean mayBeRepeated;

        /** Whether it is an operator's, or above the threshold together with the caller's unapproved refunds. */
        boolean needsApproval;

        /** Whether operators have said that nothing moved, or have booked something in its place. */
        boolean closedByHand;

        /** Whether the shop or an operator has cancelled or rejected it, or it was cancelled with its batch. */
        boolean isWithdrawn;
        /** Whether the provider has declined it for a reason of its own, and not because of a dispute or another refund. */
        boolean wasDeclined;

        /** How many requests have left for the provider, and how many things went wrong with them. */
        int sends;

        int sendFaults;

        /** Whether one of its sends got no answer, or got it only after the worker had stalled. */
        boolean wasUnanswered;

        /** The time of its first send; null until then. */
        Instant sentTime;

        Request(String key, Asker asker, int item, long cents, Instant askedAt) {
            this.key = key;
            this.asker = asker;
            this.item = item;
            this.cents = cents;
            this.askedAt = askedAt;
            requester = asker == Asker.OPERATOR ? "desk " + key : asker.name();
        }

        int payment() {
            return paymentOf(item);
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
        final int item;
        final long cents;
        Instant madeAt;
        Status status;

        /** Whether it failed after it was paid, and whether the provider calls that a reversal. */
        boolean cameBack;

        boolean reversed;

        /** Whether it was cancelled while it was pending, and the provider no longer shows it anywhere. */
        boolean hasVanished;

        /** Why Adyen rejected it after receiving it; else null. */
        Provider.Rejection rejection;

        /** The provider key that it was sent under; null unless the product sent it. */
        String reference;

        /** The request that it was sent for, made for, or booked as; null if none. */
        Request request;

        /** How often it has come alive after a failure: a refund that is paid after all, or a dispute that is reopened. */
        int revivals;

        /** The line of the scenario at which the product was first told of it, since its last revival; zero until then. */
        int toldAt;

        /** Whether a restore has lost what the product was told of it, and it has not been told again. */
        boolean isForgotten;

        /** Whether the provider has shown the product its present status. */
        boolean statusIsTold;

        /** Whether the product knew of it when operators accepted that its payment has paid too much. */
        boolean wasInAcceptedCase;

        /** The key under which the shop's old system has made it; null if that has not. */
        String oldKey;

        /** The lines of the scenario at which the shop first declared it, and first gave its key; zero until then. */
        int declaredAt;

        int keyedAt;

        /** Whether its declaration says that it has paid another item than any request. */
        boolean isHistory;

        private Payout(String id, Way way, int item, long cents, Instant madeAt) {
            this.id = id;
            this.way = way;
            this.item = item;
            this.cents = cents;
            this.madeAt = madeAt;
        }

        int payment() {
            return paymentOf(item);
        }

        /** Whether the customer has this money or is getting it. */
        boolean isLive() {
            return status != Status.FAILED && way != Way.RELEASE;
        }

        boolean isRefund() {
            return way == Way.SENT || way == Way.DASHBOARD;
        }

        /** Whether it was made without the product. A manual payout for a refund passes the product's gate, so it is not external. */
        boolean isExternal() {
            return way == Way.TRANSFER ? request == null || oldKey != null : way == Way.DASHBOARD || way == Way.DISPUTE;
        }

        boolean isOpenDispute() {
            return way == Way.DISPUTE && status == Status.PENDING;
        }

        /** Whether the product may believe that this money has left. */
        boolean mayCount() {
            return way != Way.RELEASE && !failureIsTold();
        }

        boolean isKnown() {
            return toldAt > 0 && !isForgotten;
        }

        boolean failureIsTold() {
            return status == Status.FAILED && statusIsTold;
        }
    }

    BankDebit.State debit(int ofPayment) {
        return ofPayment == 0 ? debit : BankDebit.State.ARRIVED;
    }

    static int paymentOf(int item) {
        return item / ITEMS_PER_PAYMENT;
    }

    /** That item of the present {@link #payment}. */
    int item(int number) {
        return payment * ITEMS_PER_PAYMENT + number;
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

    Request request(Asker asker, int item, long cents) {
        return request("r" + (requests(request -> !request.isHistory).size() + 1), asker, item, cents);
    }

    Request request(String key, Asker asker, int item, long cents) {
        Request request = new Request(key, asker, item, cents, now);
        request.inKronur = currencyMisstated && asker != Asker.STRANGER;
        requests.add(request);
        return request;
    }

    /** The succeeded refund that a declaration with its key makes of an old system's payout. */
    Request history(Payout old) {
        Request request = request(old.oldKey, Asker.SHOP, old.item, old.cents);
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

    /** The accepted requests under a file's key and its successors. */
    List<Request> acceptedUnder(String key) {
        return requests(
                request -> request.acceptedAt > 0 && firstKey(request.key).equals(key));
    }

    /** The key as a file lists it: {@code f1-1} for {@code f1-1:again}. */
    static String firstKey(String key) {
        return key.replace(":again", "");
    }

    boolean isWithdrawn(String key) {
        return withdrawnKeys.contains(firstKey(key));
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

    Payout pay(String id, Way way, int item, long cents, Status status) {
        Payout payout = new Payout(id, way, item, cents, now);
        payout.status = status;
        payouts.add(payout);
        return payout;
    }

    /** A bank transfer for that request's item, which the product is told of at once. */
    Payout transfer(Request request) {
        Payout transfer =
                pay("transfer_" + (payouts.size() + 1), Way.TRANSFER, request.item, request.cents, Status.PAID);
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

    /** What the customer has or is getting for the item. */
    long paidFor(int item) {
        return gone(payout -> payout.item == item);
    }

    /** The payment's exceptional events that no payout or request shows, such as a restore. */
    Set<String> events(int ofPayment) {
        return events.get(ofPayment);
    }

    void tell(Payout payout) {
        payout.isForgotten = false;
        if (payout.toldAt == 0) {
            payout.toldAt = lines.size();
        }
    }

    boolean hasPayout(int ofPayment, Predicate<Payout> which) {
        return !payoutsOf(ofPayment, which).isEmpty();
    }

    /** Adds a line to the scenario. Returns true, so that a move can end with it. */
    boolean say(String line) {
        return lines.add(line);
    }

    /** As {@link #say}, for something that should not happen on a good day. */
    boolean fault(String line) {
        hasFault = true;
        return say(line);
    }

    static String euros(long cents) {
        return BigDecimal.valueOf(cents, 2).stripTrailingZeros().toPlainString();
    }
}
