package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.activity.DashboardProvider.Form;
import dev.refundfence.activity.DashboardProvider.Refund;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Dispute;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.ProviderContract.Way;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ReportedRefund.Status;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.operations.OverdueRefunds;
import dev.refundfence.store.payment.Payments.StoredPayment;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One random interleaving of our refunds, dashboard refunds, a dispute and returns on one payment. Further steps happen inside
 * every call to the provider. The plain model is what the provider did and what it has told us; it reads nothing from the store.
 */
final class OutsideStory extends DashboardProvider {
    private static final int STEPS = 14;
    private static final int ROUNDS = 30;
    private static final long[] AMOUNTS = {3_000, 3_000, 4_000, 7_000};

    private final List<String> log = new ArrayList<>();
    private final Random random;
    private final StoreFixture store;
    private final OnePayment books;
    private final Consumer<String> tally;
    private final List<Long> jobs = new ArrayList<>();
    private final Set<Long> running = new HashSet<>();
    private final List<Runnable> unsent = new ArrayList<>();
    private boolean registered;
    private boolean calm;
    private int depth;

    private final Set<Refund> told = new HashSet<>();
    private final Set<Refund> confirmedAsOurs = new HashSet<>();
    private final Set<String> overruled = new HashSet<>();
    private final Set<Dispute.Status> toldOfDispute = new HashSet<>();
    private Dispute.Status dispute;
    private long onTheWire;

    private static final class HolderDies extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** {@code tally} receives a word for each notable thing that happens. */
    OutsideStory(StoreFixture store, long seed, Consumer<String> tally) {
        super("story-" + seed);
        this.store = store;
        this.tally = tally;
        // The first numbers of neighbouring seeds are alike unless the seed is spread.
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        books = new OnePayment(store, this);
    }

    void play() {
        try {
            for (int step = 0; step < STEPS; step++) {
                step();
            }
            settleDown();
            assertBooksAreTrue();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(name + ": " + e.getMessage() + "\n  " + String.join("\n  ", log), e);
        }
    }

    private void step() {
        switch (random.nextInt(16)) {
            case 0, 1, 2 -> ask();
            case 3, 4, 5, 6 -> any(jobs, this::work);
            case 7, 8 -> refundByHand();
            case 9 -> any(refunds, this::giveBack);
            case 10 -> advanceDispute();
            case 11, 12 -> lookUp();
            default -> any(unsent, this::deliver);
        }
    }

    private <T> void any(List<T> all, Consumer<T> action) {
        if (!all.isEmpty()) {
            action.accept(all.get(random.nextInt(all.size())));
        }
    }

    private boolean oneIn(int times) {
        return !calm && random.nextInt(times) == 0;
    }

    private void meanwhile() {
        depth++;
        while (depth < 3 && oneIn(2)) {
            step();
        }
        depth--;
    }

    private void note(String word, Object detail) {
        log.add("  ".repeat(depth) + word + " " + detail);
        tally.accept(word);
    }

    private void register() {
        if (!registered) {
            registered = true;
            books.register();
            log.add("registered");
        }
    }

    private void ask() {
        register();
        long minor = AMOUNTS[random.nextInt(AMOUNTS.length)];
        if (jobs.size() < 3) {
            long job = books.accept(minor);
            note(job == 0 ? "refused" : "accepted", minor + " as job " + job);
            if (job != 0) {
                jobs.add(job);
                if (oneIn(2)) {
                    work(job);
                }
            }
        }
    }

    private void refundByHand() {
        if (refunds.stream().filter(refund -> refund.key == null).count() < 2) {
            Refund refund = make(null, AMOUNTS[random.nextInt(AMOUNTS.length)]);
            refund.status = oneIn(4) ? Status.PENDING : Status.SUCCEEDED;
            note("dashboard refund", refund.id + " of " + refund.minor);
            announce(refund);
        }
    }

    private void giveBack(Refund refund) {
        if (refund.status != Status.FAILED) {
            refund.status = Status.FAILED;
            note("return", refund.id);
            announce(refund);
        }
    }

    // Every change is told at least once with its status, sooner or later.
    private void announce(Refund refund) {
        Form form = oneIn(2) ? Form.WITHOUT_KEY : Form.FULL;
        ProviderEvent event = event(refund, form);
        Status status = refund.status;
        post(refund, form + " " + status, status != Status.FAILED, () -> books.tell(event));
        if (oneIn(4)) {
            post(refund, "THIN", false, () -> books.tell(event(refund, Form.THIN)));
        } else if (oneIn(4)) {
            post(refund, "line " + status, status != Status.FAILED, () -> books.importLine(event.refund()));
        }
    }

    private void post(Refund refund, String what, boolean tellsOfMoney, Runnable delivery) {
        unsent.add(() -> {
            note("hint", refund.id + " " + what);
            delivery.run();
            if (tellsOfMoney) {
                told.add(refund);
            }
        });
        if (oneIn(2)) {
            deliver(unsent.getLast());
        }
    }

    private void deliver(Runnable message) {
        if (!oneIn(6)) {
            unsent.remove(message);
        }
        message.run();
    }

    private void advanceDispute() {
        if (dispute != null && dispute != Dispute.Status.OPEN) {
            return;
        }
        Dispute.Status end = random.nextBoolean() ? Dispute.Status.WON : Dispute.Status.LOST;
        Dispute.Status status = dispute == null ? Dispute.Status.OPEN : end;
        dispute = status;
        unsent.add(() -> {
            note("dispute " + status.word(), "");
            books.inbox.store(books.source(), new Dispute("dp", List.of(name), status, new Money(4_000, "EUR"), null));
            toldOfDispute.add(status);
        });
        if (oneIn(2)) {
            deliver(unsent.getLast());
        }
    }

    private boolean lookUp() {
        try {
            return books.lookUp();
        } catch (HolderDies dead) {
            note("look-up's holder died", "");
            return true;
        }
    }

    /** Returns whether the refund had anything left to do. */
    private boolean work(long job) {
        if (!running.add(job)) {
            return true;
        }
        log.add("  ".repeat(depth) + "turn of job " + job);
        ClaimAnswer.Result result = books.turn(job);
        running.remove(job);
        if (result == ClaimAnswer.Result.IN_REVIEW) {
            review(store.rows.job(job));
        }
        return result != ClaimAnswer.Result.CLOSED;
    }

    // The operator reads the dashboard and tells the truth.
    private void review(RefundJobsRecord job) {
        Refund own = withKey(job.getProviderKey());
        Refund equal = refunds.stream()
                .filter(refund -> refund.key == null
                        && refund.gone() == job.getAmountMinor()
                        && !confirmedAsOurs.contains(refund))
                .findFirst()
                .orElse(null);
        Refund booked = own != null ? own : random.nextInt(3) == 0 ? equal : null;
        Resolution resolution = booked != null && booked.gone() > 0
                ? Resolution.CONFIRM_SUCCEEDED
                : own == null && random.nextBoolean() ? Resolution.SEND_AGAIN : Resolution.CONFIRM_NOTHING_MOVED;
        // Another story's pass of the matcher may have reopened the review.
        if (job.getReviewReason() != null
                && books.resolve(job, resolution, resolution == Resolution.CONFIRM_SUCCEEDED ? booked.id : null)
                        instanceof ResolutionAnswer.Applied) {
            note("review " + job.getReviewReason(), "job " + job.getId() + ": " + resolution.word());
            if (resolution == Resolution.CONFIRM_SUCCEEDED && own == null) {
                confirmedAsOurs.add(booked);
                note("confirmed as ours", booked.id);
            }
            if (resolution == Resolution.SEND_AGAIN && job.getReviewReason().equals("refunded_outside")) {
                overruled.add(job.getProviderKey());
            }
        }
    }

    @Override
    public ProviderResult send(CallOrder order) {
        String key = order.providerKey().value();
        long minor = order.amount().minor();
        note("send", minor);
        if (withKey(key) != null) {
            return super.send(order);
        }
        assertMaySend(key, minor);
        onTheWire += minor;
        meanwhile();
        onTheWire -= minor;
        if (oneIn(5)) {
            note("request lost", "");
            return silence();
        }
        ProviderResult result = super.send(order);
        announce(withKey(key));
        meanwhile();
        if (oneIn(3)) {
            note("reply lost", "");
            return silence();
        }
        return result;
    }

    private void assertMaySend(String key, long minor) {
        long lost = toldOfDispute.contains(Dispute.Status.LOST) ? 4_000 : 0;
        long known = gone(refund -> refund.key != null || told.contains(refund) || confirmedAsOurs.contains(refund));
        assertThat(known + lost + onTheWire + minor)
                .as("what is gone with this send")
                .isLessThanOrEqualTo(OnePayment.CAPTURED);
        assertThat(toldOfDispute).as("a send during a dispute").isNotEqualTo(Set.of(Dispute.Status.OPEN));
        if (!overruled.contains(key)) {
            assertThat(gone(refund -> isTheirs(refund) && told.contains(refund) && refund.minor == minor))
                    .as("the same amount, refunded by hand")
                    .isZero();
        }
    }

    @Override
    public ProviderResult lookUp(CallOrder order, Way way) {
        ProviderResult result = super.lookUp(order, way);
        List<Refund> listed = way == Way.LIST_BY_PAYMENT ? List.copyOf(refunds) : List.of();
        meanwhile();
        told.addAll(listed);
        return result;
    }

    @Override
    public ProviderResult find(String id) {
        Refund refund = withId(id);
        boolean lags = refund.status == Status.FAILED && oneIn(4);
        note(lags ? "lagging look-up" : "look-up", id);
        ProviderResult result =
                lags ? ProviderResult.found(id, event(id, refund, Status.SUCCEEDED, Form.FULL)) : super.find(id);
        meanwhile();
        if (oneIn(8)) {
            throw new HolderDies();
        }
        return oneIn(8) ? silence() : result;
    }

    private void settleDown() {
        calm = true;
        log.add("faults stop");
        register();
        if (dispute == Dispute.Status.OPEN) {
            advanceDispute();
        }
        refunds.stream()
                .filter(refund -> refund.status == Status.PENDING)
                .forEach(refund -> refund.status = Status.SUCCEEDED);
        for (int round = 0; round < ROUNDS; round++) {
            while (!unsent.isEmpty()) {
                any(unsent, this::deliver);
            }
            boolean busy = lookUp();
            if (!jobs.isEmpty()) {
                new OverdueRefunds(store.transactions, StoreFixture::account).matchOrphans(Integer.MAX_VALUE);
            }
            for (long job : jobs) {
                // A stopped resend goes to review only at its time limit.
                if (round > 3 && store.rows.job(job).getState().equals("ready")) {
                    store.rows.goesBy(job, "25 HOUR");
                }
                busy |= work(job);
            }
            if (!busy) {
                return;
            }
        }
        throw new AssertionError("no rest after " + ROUNDS + " rounds");
    }

    private void assertBooksAreTrue() {
        StoredPayment balance = books.balance();
        long ours = gone(refund -> !isTheirs(refund));
        long outside = gone(this::isTheirs) + (dispute == Dispute.Status.LOST ? 4_000 : 0);
        assertThat(List.of(
                        balance.reservedMinor(),
                        balance.refundedMinor(),
                        balance.outsideMinor(),
                        balance.refundableMinor()))
                .as("reserved, refunded, outside, refundable")
                .containsExactly(0L, ours, outside, Math.max(0, OnePayment.CAPTURED - ours - outside));
        assertThat(balance.disputed()).as("disputed").isFalse();
        if (ours + outside > OnePayment.CAPTURED) {
            note("excess", balance.excessMinor());
            assertThat(books.metrics).as("the alert").contains(new MetricEvent.Exceeded());
        }
    }

    private boolean isTheirs(Refund refund) {
        return refund.key == null && !confirmedAsOurs.contains(refund);
    }

    private long gone(Predicate<Refund> which) {
        return refunds.stream().filter(which).mapToLong(Refund::gone).sum();
    }
}
