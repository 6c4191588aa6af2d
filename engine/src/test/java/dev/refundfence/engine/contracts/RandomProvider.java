package dev.refundfence.engine.contracts;

import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A provider that does the minimum that its contract guarantees. It randomly loses, delays and declines requests, keeps our key
 * exactly as long as promised, and counts how often it paid one refund.
 */
final class RandomProvider {

    /** One refund, pending until {@code ends}. {@code returnedAt}: when the money comes back; null if never. */
    private record Made(
            String id,
            Instant at,
            Instant ends,
            boolean succeeds,
            @Nullable Instant returnedAt) {
        boolean isBackBy(Instant now) {
            return returnedAt != null && !returnedAt.isAfter(now);
        }
    }

    private static final Duration SOON = Duration.ofMinutes(20);

    private final ProviderContract contract;
    private final boolean returnsRefunds;
    private final Random random;
    private final List<Instant> onTheWay = new ArrayList<>();
    private final List<Made> made = new ArrayList<>();
    private final List<Observation> events = new ArrayList<>();
    private @Nullable Instant keyKnownSince;
    private @Nullable ProviderOutcome stored;

    RandomProvider(Archetype kind, Random random) {
        this.contract = kind.contract();
        this.returnsRefunds = kind == Archetype.RETURNS;
        this.random = random;
    }

    ProviderOutcome send(Instant now) {
        arrivals(now);
        return switch (random.nextInt(8)) {
            case 0 -> new NotSent("connect_refused");
            case 1 -> new Unknown("lost on the way there");
            case 2 -> {
                onTheWay.add(now.plus(within(contract.timeLimits().maxInFlight())));
                yield new Unknown("delayed");
            }
            case 3, 4 -> {
                execute(now);
                yield new Unknown("lost on the way back");
            }
            default -> execute(now);
        };
    }

    ProviderOutcome lookUp(Instant now) {
        arrivals(now);
        boolean idKnown = events.stream().anyMatch(Observation::isProof);
        if (contract.lookup().bestWay(idKnown).isEmpty()) {
            return new Unknown("nothing to ask with");
        }
        return switch (random.nextInt(8)) {
            case 0 -> new NotSent("connect_refused");
            case 1 -> new Unknown("timeout");
            default -> visible(now).map(refund -> status(refund, now)).orElse(new NotFound("chance"));
        };
    }

    /** Events about what happened, some of them never delivered. */
    List<Observation> events(Instant now) {
        arrivals(now);
        if (!made.isEmpty() && random.nextInt(4) == 0) {
            Made refund = made.get(random.nextInt(made.size()));
            events.add(History.observation(
                    status(refund, now), contract.capabilities().webhookIsProof()));
        }
        if (random.nextInt(8) == 0) {
            events.add(falseHint());
        }
        return List.copyOf(events);
    }

    // An authentic but false hint.
    private Observation falseHint() {
        ProviderOutcome falseHint = switch (random.nextInt(4)) {
            case 0 -> new ProviderOutcome.Succeeded("re_lie");
            case 1 -> new ProviderOutcome.Failed("re_lie", "card_gone");
            case 2 -> new ProviderOutcome.Declined("card_gone");
            default -> new ProviderOutcome.Mismatch("amount_minor");
        };
        return History.observation(falseHint, false);
    }

    /** Whether a payout remains after all requests have arrived and ended. */
    boolean isStillMoved() {
        return made.stream().anyMatch(refund -> refund.succeeds() && refund.returnedAt() == null);
    }

    /** How often money was moved when everything has arrived and ended, whether or not it came back. */
    long movements() {
        arrivals(Instant.MAX);
        return made.stream().filter(Made::succeeds).count();
    }

    private void arrivals(Instant now) {
        onTheWay.stream().filter(at -> !at.isAfter(now)).sorted().forEach(this::execute);
        onTheWay.removeIf(at -> !at.isAfter(now));
    }

    private ProviderOutcome execute(Instant now) {
        Resend resend = contract.key().resend();
        boolean known = keyKnownSince != null
                && now.isBefore(keyKnownSince.plus(contract.key().life()));
        if (known && resend.isAllowed()) {
            Made last = made.isEmpty() ? null : made.getLast();
            boolean anew = last != null
                    && resend == Resend.EXECUTES_FAILED_AGAIN
                    && !last.succeeds()
                    && !last.ends().isAfter(now);
            if (last != null && !anew) {
                return status(last, now);
            }
            if (last == null && resend == Resend.REPLAYS_EVERY_RESPONSE && stored != null) {
                return stored;
            }
        } else {
            keyKnownSince = now;
        }
        return anew(now);
    }

    private ProviderOutcome anew(Instant now) {
        if (random.nextInt(4) == 0) {
            stored = new Declined("by_chance");
            return stored;
        }
        Instant ends = random.nextBoolean() ? now : now.plus(within(Duration.ofDays(2)));
        boolean succeeds = random.nextInt(4) > 0;
        // Soon, or nobody would be looking any more.
        boolean returns = succeeds && returnsRefunds && random.nextInt(3) == 0;
        Instant back = returns ? ends.plus(within(SOON)) : null;
        Made refund = new Made("re_" + (made.size() + 1), now, ends, succeeds, back);
        made.add(refund);
        return status(refund, now);
    }

    private static ProviderOutcome status(Made refund, Instant now) {
        if (refund.ends().isAfter(now)) {
            return new Pending(refund.id(), "processing");
        }
        if (refund.isBackBy(now)) {
            return new Failed(refund.id(), "returned");
        }
        return refund.succeeds() ? new Succeeded(refund.id()) : new Failed(refund.id(), "closed");
    }

    private Optional<Made> visible(Instant now) {
        Instant shown = now.minus(contract.lookup().visibilityDelay());
        return made.reversed().stream()
                .filter(refund -> !refund.at().isAfter(shown) || random.nextBoolean())
                .findFirst();
    }

    private Duration within(Duration longest) {
        return longest.multipliedBy(random.nextInt(1, 1000)).dividedBy(1000);
    }
}
