package dev.refundfence.engine.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.fake.FakeProviderWithoutKeys;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.SendContext;
import dev.refundfence.provider.SendRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays random stories of one payment at each provider without keys, and counts the money at its fake. The store, MySQL, the adapter
 * and the contract's times are real. Temporal is left out, and a killed worker is one whose step ends with an exception.
 */
@Tag("service")
class WithoutKeysSimulatorTest {

    private static final int MOST_ROUNDS = 200;
    private static final int TRIES_OF_THE_LOOP = 5;

    @AutoClose
    private final Stage stage = new Stage();

    static List<String> providers() {
        String only = System.getProperty("simulator.provider");
        return only == null ? FakeProviderWithoutKeys.PROVIDERS : List.of(only);
    }

    /** {@code unpaid}: booked although none of its requests was carried out. */
    private record Count(int refunds, int paid, int twice, int unpaid, int persons) {
        static final Count NONE = new Count(0, 0, 0, 0, 0);

        Count plus(Count more) {
            return new Count(
                    refunds + more.refunds,
                    paid + more.paid,
                    twice + more.twice,
                    unpaid + more.unpaid,
                    persons + more.persons);
        }
    }

    /** The payment's amount, and those of its refunds. A third of the payments get one whole refund. */
    private record Sale(long captured, List<Long> refunds) {

        static Sale of(Random random, boolean partial) {
            long part = 100L * (1 + random.nextInt(5));
            if (!partial || random.nextInt(3) == 0) {
                return new Sale(4 * part, List.of(4 * part));
            }
            return new Sale(
                    4 * part,
                    Stream.generate(() -> random.nextBoolean() ? part : part / 2)
                            .limit(1 + random.nextInt(4))
                            .toList());
        }
    }

    @ParameterizedTest
    @MethodSource("providers")
    @Tag("slow")
    void nothing_is_paid_twice_in_a_few_stories(String provider) {
        compare(provider, 8);
    }

    @ParameterizedTest
    @MethodSource("providers")
    @Tag("long")
    @Tag("providers")
    @Timeout(3_600)
    void nothing_is_paid_twice_where_a_plain_retry_loop_does(String provider) {
        Count loop = compare(provider, Integer.getInteger("providers.refunds", 1_000));

        // The provider's own cap refuses a second whole refund.
        assertThat(loop.twice() > 0).isEqualTo(!provider.equals("newebpay"));
    }

    private Count compare(String provider, int refunds) {
        try (var account = new Account(provider)) {
            boolean partial = account.line(false).contract().capabilities().partialRefunds();
            Count off = Count.NONE;
            Count on = Count.NONE;
            Count loop = Count.NONE;
            for (long seed = 1; off.refunds() < refunds; seed++) {
                Sale drawn = Sale.of(random(seed), partial);
                var sale = new Sale(
                        drawn.captured(),
                        drawn.refunds().stream().limit(refunds - off.refunds()).toList());
                off = off.plus(play(account, false, sale, seed));
                on = on.plus(play(account, true, sale, seed));
                loop = loop.plus(retryLoop(account, sale, random(-seed)));
            }
            System.out.printf(
                    "without keys: %s%n  only-refunder off %s%n  only-refunder on  %s%n  plain retry loop  %s%n",
                    provider, off, on, loop);
            return loop;
        }
    }

    // The first numbers of neighbouring seeds are alike unless the seed is spread.
    private static Random random(long seed) {
        return new Random(seed * 0x9E3779B97F4A7C15L);
    }

    private static Line.Fault fault(Random random) {
        int percent = random.nextInt(100);
        return percent < 20
                ? Line.Fault.REPLY_IS_LOST
                : switch (percent / 2) {
                    case 10 -> Line.Fault.REQUEST_IS_LOST;
                    case 11 -> Line.Fault.REQUEST_IS_DELAYED;
                    case 12 -> Line.Fault.KILL_BEFORE_REQUEST;
                    case 13 -> Line.Fault.KILL_AFTER_REPLY;
                    default -> Line.Fault.NONE;
                };
    }

    private Count play(Account account, boolean onlyRefunder, Sale sale, long seed) {
        Random random = random(-seed);
        account.now = account.now.plusSeconds(random.nextInt(86_400));
        var till = new Till(stage, account, onlyRefunder, sale.captured());
        Duration promised = till.line.contract().lookup().visibilityDelay();
        account.provider.setPendingAndInvisibleTimes(
                Duration.ofHours(1 + random.nextInt(8)), promised.multipliedBy(random.nextInt(4)));
        List<Long> byHand = new ArrayList<>();
        till.line.faults = () -> fault(random);
        // At the worst moment: after our read, and often of our own amount.
        till.line.beforeSend = () -> {
            long amount = random.nextBoolean() ? sale.refunds().getFirst() : 30;
            if (random.nextInt(20) == 0 && amount * 100 <= left(account, till, sale)) {
                till.refundByHand(amount);
                byHand.add(amount);
            }
        };
        List<String> names = IntStream.range(0, sale.refunds().size())
                .mapToObj(number -> "r" + number + "-" + account.now.toEpochMilli())
                .toList();
        IntStream.range(0, names.size())
                .forEach(number -> till.ask(names.get(number), sale.refunds().get(number)));

        Set<String> reviewed = runToTheEnd(till, account.name + ", seed " + seed);

        Count count = Count.NONE;
        for (String name : names) {
            int paid = till.line.timesPaid(name);
            boolean booked = till.state(name).equals("succeeded");
            boolean isExcused = !byHand.isEmpty() && (onlyRefunder || left(account, till, sale) == 0);
            assertThat(paid)
                    .as("%s of seed %s is %s", name, seed, till.state(name))
                    .isIn(booked ? 1 : 0, isExcused ? 0 : -1);
            assertThat(booked || paid == 0)
                    .as("%s of seed %s is paid, and not booked", name, seed)
                    .isTrue();
            count = count.plus(new Count(
                    1,
                    Math.min(paid, 1),
                    paid > 1 ? 1 : 0,
                    booked && paid == 0 ? 1 : 0,
                    reviewed.contains(name) ? 1 : 0));
        }
        assertThat(till.line.sends)
                .allMatch(sent -> till.line
                        .contract()
                        .account()
                        .timeUntilBatchEnds(sent, Duration.ZERO)
                        .isZero());
        assertThat(new ConsistencyCheck(till.transactions).findInconsistencies())
                .isEmpty();
        return count;
    }

    private static long left(Account account, Till till, Sale sale) {
        return sale.captured() * 100
                - account.provider.paidOrPendingAmounts(till.payment).stream()
                        .mapToLong(Long::longValue)
                        .sum();
    }

    /** Two operators, who see in the dashboard who made each refund, decide every review. Returns those refunds. */
    private static Set<String> runToTheEnd(Till till, String story) {
        Set<String> reviewed = new HashSet<>();
        for (int round = 0; !till.open().isEmpty(); round++) {
            assertThat(round).as("%s ends; open are %s", story, till.open()).isLessThan(MOST_ROUNDS);
            till.pass(Duration.ofMinutes(45));
            till.line.deliverDelayed();
            for (RefundJobsRecord row : till.open()) {
                if (row.getReviewReason() != null) {
                    reviewed.add(row.getOperationKey());
                    decide(till, row.getOperationKey(), row.getReviewReason().word());
                }
            }
        }
        return reviewed;
    }

    private static void decide(Till till, String name, String reason) {
        Resolution resolution = reason.equals("refunded_outside")
                ? Resolution.BOTH_OWED
                : till.line.timesPaid(name) > 0 ? Resolution.CONFIRM_SUCCEEDED : Resolution.CONFIRM_NOTHING_MOVED;
        if (till.decide(name, resolution) instanceof ResolutionAnswer.Refused) {
            till.decide(name, Resolution.LOOK_UP_AGAIN);
        }
    }

    /** Sends until a reply comes, with a new reference each time. A killed worker starts again. */
    private static Count retryLoop(Account account, Sale sale, Random random) {
        Line line = account.line(false);
        line.faults = () -> fault(random);
        String payment = account.capture(sale.captured());
        Count count = Count.NONE;
        for (long amount : sale.refunds()) {
            var key = new RefundKey(
                    StoreFixture.SHOP, new OperationKey(count.refunds() + "-" + account.now.toEpochMilli()));
            var blank = new SendRequest(
                    key,
                    account.name,
                    line.contract().key().keyOf(key),
                    payment,
                    new Money(amount * 100, "TWD"),
                    null,
                    null,
                    null);
            var send = new SendRequest(
                    key, account.name, blank.providerKey(), payment, blank.amount(), null, line.render(blank), null);
            int tries = 0;
            while (tries < TRIES_OF_THE_LOOP && isUnanswered(line, send, new SendContext(account.now, tries))) {
                tries++;
            }
            line.deliverDelayed();
            int paid = line.timesPaid(key.operationKey().value());
            count = count.plus(new Count(1, Math.min(paid, 1), paid > 1 ? 1 : 0, 0, 0));
        }
        return count;
    }

    private static boolean isUnanswered(Line line, SendRequest send, SendContext sending) {
        try {
            return line.send(send, sending).outcome() instanceof ProviderOutcome.Unknown;
        } catch (Line.KilledException gone) {
            return true;
        }
    }
}
