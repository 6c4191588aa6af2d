package dev.refundfence.simulator;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** What really happened to one payment of 100 euros, and who was told what. The product never writes here. Amounts are in cents. */
final class Truth {

    static final long CAPTURED = 10_000;

    /** Above this a refund needs an approval, and a decision needs two operators. */
    static final long THRESHOLD = 5_000;

    static final long DAILY_LIMIT = 15_000;

    /** The shop's debts are numbered from zero. */
    static final int SHOP_DEBTS = 3;

    final List<Request> requests = new ArrayList<>();
    final List<Payout> payouts = new ArrayList<>();

    /** The story in plain words. */
    final List<String> lines = new ArrayList<>();

    Instant now = Instant.parse("2030-01-07T09:00:00Z");

    /** The requests whose send hangs in the network, and may still move money. */
    final List<Request> hanging = new ArrayList<>();

    /** Whether anything but a return has gone wrong, or a person has had to decide. */
    boolean mayNeedPeople;

    boolean hasReturn;

    /** Whether the shop has registered the payment in krónur. */
    boolean currencyMisstated;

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
        final long cents;
        Heard heard = Heard.REFUSED;
        long heardCents;
        /** The line of the story at which it was accepted; zero until then. */
        int acceptedAt;

        boolean approved;

        /** Whether approved refunds left no room for it when it was refused. That refusal is repeated for ever. */
        boolean didNotFit;

        /** Whether it is an operator's, or above the threshold together with the caller's unapproved refunds. */
        boolean needsApproval;
        /** Whether operators have said that nothing moved, or have booked something in its place. */
        boolean closedByHand;

        Request(String key, Asker asker, int debt, long cents) {
            this.key = key;
            this.asker = asker;
            this.debt = debt;
            this.cents = cents;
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
        final Instant madeAt;
        Status status;
        boolean cameBack;
        /** The request that it was sent for, made for, or booked as; null if none. */
        Request request;
        /** The line of the story at which the product was first told of it; zero until then. */
        int toldAt;

        boolean failureTold;

        private Payout(String id, Way way, int debt, long cents, Instant madeAt) {
            this.id = id;
            this.way = way;
            this.debt = debt;
            this.cents = cents;
            this.madeAt = madeAt;
        }

        /** Whether the customer has this money or is getting it. */
        boolean isLive() {
            return status != Status.FAILED && way != Way.RELEASE;
        }

        boolean isRefund() {
            return way == Way.SENT || way == Way.DASHBOARD;
        }
    }

    boolean hasFault() {
        return mayNeedPeople || hasReturn;
    }

    Request request(Asker asker, int debt, long cents) {
        requests.add(new Request("r" + (requests.size() + 1), asker, debt, cents));
        return requests.getLast();
    }

    Request request(String key) {
        return requests(request -> request.key.equals(key)).getFirst();
    }

    List<Request> requests(Predicate<Request> which) {
        return requests.stream().filter(which).toList();
    }

    Payout pay(Way way, int debt, long cents, Status status) {
        String prefix = way == Way.DISPUTE ? "du_" : way == Way.TRANSFER ? "transfer_" : "re_";
        Payout payout = new Payout(prefix + (payouts.size() + 1), way, debt, cents, now);
        payout.status = status;
        payouts.add(payout);
        return payout;
    }

    List<Payout> payouts(Predicate<Payout> which) {
        return payouts.stream().filter(which).toList();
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

    void tell(Payout payout) {
        if (payout.toldAt == 0) {
            payout.toldAt = lines.size();
        }
    }

    /** Adds a line to the story. Returns true, so that a move can end with it. */
    boolean say(String line) {
        return lines.add(line);
    }

    /** As {@link #say}, for something that should not happen on a good day. */
    boolean fault(String line) {
        mayNeedPeople = true;
        return say(line);
    }

    static String euros(long cents) {
        return BigDecimal.valueOf(cents, 2).stripTrailingZeros().toPlainString();
    }
}
