package dev.refundfence.app.intake;

import static dev.refundfence.app.intake.ChangeOverGuide.CALLER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.fake.FakeProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A shop with an old refund system, which follows docs/how-to/change-over.md at one fake provider. Each payment is 100.00 EUR, and every
 * fifth has an earlier refund of 30.00. The shop keeps its own list of what it owes, to compare with what the provider has paid.
 */
final class MovingShop implements AutoCloseable {
    private static final long EARLIER_MINOR = 3_000;

    /** The payments of one shop are numbered within one such block, so that their ids share a prefix that no other test uses. */
    private static final long BLOCK = 100_000;

    private static final AtomicLong NEXT_BLOCK = new AtomicLong(75_000 * BLOCK);

    /** When the old system has made a payment's earlier refund, and what the shop can export of it. */
    private enum Past {
        /** 200 days ago; only the amount and the day are known. */
        LONG_AGO,
        /** 20 days ago; the key and the day are known. */
        LAST_MONTH,
        /** Two days ago. From here on the provider's id is known too. */
        DAYS_AGO,
        /** After the webhooks were connected, and before the first load. */
        AFTER_WEBHOOKS,
        /** Between the first load and the switch. */
        BEFORE_SWITCH,
        /** After the switch. Its webhook arrives only after its payment was loaded again. */
        LATE
    }

    private record Request(String key, String payment, long minor) {}

    /** The money is counted at the provider, in refunds. {@code neededAPerson} counts reviews and cases. */
    record Result(long paidTwice, long lost, long neededAPerson) {}

    private final String provider;
    private final FakeProvider fake;
    private final Shop records;
    private final ChangeOverGuide guide;
    private final IntakeClient caller = IntakeClient.of(SharedStack.STACK, CALLER);

    private final List<String> payments;
    private final String idPrefix;
    private final Map<String, ObjectNode> export = new LinkedHashMap<>();
    private final Map<String, List<Long>> owed = new HashMap<>();
    private final List<Request> lastMonth = new ArrayList<>();
    private final Queue<Long> callNanos = new ConcurrentLinkedQueue<>();
    private int deliveredEvents;

    MovingShop(String provider, int size, Shop records, Path folder) {
        this.provider = provider;
        this.fake = SharedStack.fake(provider);
        this.records = records;
        this.guide = new ChangeOverGuide(folder);
        long first = NEXT_BLOCK.getAndAdd(BLOCK);
        payments = IntStream.range(0, size)
                .mapToObj(i -> fake.paymentId(first + i))
                .toList();
        idPrefix = payments.getFirst().replaceFirst("00000$", "");
        for (String payment : payments) {
            fake.capture(payment, 10_000, "EUR");
            owed.put(payment, new ArrayList<>());
            export.put(
                    payment,
                    JsonMapper.shared()
                            .createObjectNode()
                            .put("payment_id", payment)
                            .put("provider", provider)
                            .put("provider_payment_id", payment)
                            .put("captured_minor", 10_000)
                            .put("currency", "EUR"));
        }
        fake.observeRequestsAndResponses((request, response) -> callNanos.add(System.nanoTime()));
    }

    /** Steps 1 and 2 of the guide. */
    void connectWebhooksAndLoad() throws IOException, InterruptedException {
        Stream.of(Past.LONG_AGO, Past.LAST_MONTH, Past.DAYS_AGO, Past.AFTER_WEBHOOKS)
                .forEach(this::refundInOldSystem);
        deliverWebhooks();
        assertThat(orphans()).isEqualTo(paymentsWith(Past.AFTER_WEBHOOKS).size());

        load(payments, 201);

        assertThat(orphans()).isZero();
        assertThat(records.updates
                        .sql("SELECT type FROM outbox_events WHERE caller = ? AND payload LIKE ?")
                        .params(CALLER, "%" + idPrefix + "%")
                        .query(String.class)
                        .list())
                .isSubsetOf("external.recorded");
    }

    /** Steps 3 and 4 of the guide. */
    void switchOver() throws IOException, InterruptedException {
        refundInOldSystem(Past.BEFORE_SWITCH);
        deliverWebhooks();
        load(paymentsWith(Past.BEFORE_SWITCH), 200);

        refundInOldSystem(Past.LATE);
        load(paymentsWith(Past.LATE), 200);
        deliverWebhooks();
    }

    /** Repeats every request of the last month, whichever system has paid it. */
    void replayLastMonth() {
        assertThat(lastMonth).isNotEmpty();
        lastMonth.forEach(request -> assertThat(send(request)).as("%s", request).isEqualTo("200 succeeded"));
    }

    /**
     * Refunds that many payments under new keys, and waits for the outcomes. Half of those payments have an earlier refund, and every
     * second new refund has the amount of the earlier ones.
     */
    void refund(String keyPrefix, int count) {
        for (int i = 0; i < count; i++) {
            String payment = payments.get(i < count / 2 ? 5 * i : 5 * i + 1);
            long minor = (i / Past.values().length) % 2 == 0 ? EARLIER_MINOR : 500;
            var request = new Request(keyPrefix + "-" + payment, payment, minor);
            assertThat(send(request)).as("%s", request).startsWith("201");
            owed.get(payment).add(minor);
            lastMonth.add(request);
            // The shared stack polls a pending refund twice a second, until its webhook arrives.
            deliverWebhooks();
        }
        records.awaitZero("open refunds at " + provider, () -> {
            deliverWebhooks();
            return count("refund_jobs", "state IN ('ready', 'running')");
        });
    }

    /** Step 5 of the guide. The old system takes our refunds over, pays 7.00 more on each of their payments, and the shop comes again. */
    void goBackAndComeAgain() throws IOException, InterruptedException {
        List<JsonNode> listed = guide.listRefunds().stream()
                .filter(refund -> export.containsKey(refund.path("payment_id").asString()))
                .toList();
        assertThat(listed)
                .allMatch(refund -> refund.path("state").asString().equals("succeeded"))
                .extracting(refund -> refund.path("operation_key").asString())
                .containsExactlyInAnyOrderElementsOf(
                        lastMonth.stream().map(Request::key).toList());

        List<String> changed = new ArrayList<>();
        for (JsonNode refund : listed) {
            String payment = refund.path("payment_id").asString();
            if (!refund.path("operation_key").asString().startsWith("old-")) {
                history(payment)
                        .add(((ObjectNode) refund).retain("operation_key", "amount_minor", "provider_refund_id"));
                refundInOldSystem(new Request("back-" + payment, payment, 700), Past.BEFORE_SWITCH);
                changed.add(payment);
            }
        }
        deliverWebhooks();
        load(changed, 200);
    }

    Result result() {
        long paidTwice = 0;
        long lost = 0;
        for (String payment : payments) {
            List<Long> unexplained = new ArrayList<>(fake.paidOrPendingAmounts(payment));
            for (Long debt : owed.get(payment)) {
                lost += unexplained.remove(debt) ? 0 : 1;
            }
            paidTwice += unexplained.size();
        }
        long reviews =
                count("refund_jobs j JOIN refund_transitions t ON t.job_id = j.id", "to_state = 'manual_review'");
        return new Result(paidTwice, lost, reviews + count("cases", "TRUE"));
    }

    /** The most requests that the provider has got within any ten seconds. */
    int mostCallsInTenSeconds() {
        List<Long> times = callNanos.stream().sorted().toList();
        int most = 0;
        int first = 0;
        for (int last = 0; last < times.size(); last++) {
            while (times.get(last) - times.get(first) > Duration.ofSeconds(10).toNanos()) {
                first++;
            }
            most = Math.max(most, last - first + 1);
        }
        return most;
    }

    private List<String> paymentsWith(Past past) {
        return IntStream.iterate(5 * past.ordinal(), i -> i < payments.size(), i -> i + 5 * Past.values().length)
                .mapToObj(payments::get)
                .toList();
    }

    private void refundInOldSystem(Past past) {
        paymentsWith(past)
                .forEach(payment -> refundInOldSystem(new Request("old-" + payment, payment, EARLIER_MINOR), past));
    }

    private void refundInOldSystem(Request request, Past past) {
        int daysAgo = switch (past) {
            case LONG_AGO -> 200;
            case LAST_MONTH -> 20;
            case DAYS_AGO -> 2;
            case AFTER_WEBHOOKS, BEFORE_SWITCH, LATE -> 0;
        };
        Instant madeAt = Instant.now().minus(Duration.ofDays(daysAgo));
        String id = fake.refundByOtherSystem(request.payment(), request.minor(), madeAt, daysAgo == 0);
        owed.get(request.payment()).add(request.minor());
        ObjectNode declared = history(request.payment())
                .addObject()
                .put("amount_minor", request.minor())
                .put("refunded_at", LocalDate.ofInstant(madeAt, ZoneOffset.UTC).toString());
        if (past != Past.LONG_AGO) {
            declared.put("operation_key", request.key());
            lastMonth.add(request);
        }
        if (past != Past.LONG_AGO && past != Past.LAST_MONTH) {
            declared.put("provider_refund_id", id);
        } else if (provider.equals("adyen")) {
            declared.put("provider_refund_id", "unknown");
        }
    }

    private ArrayNode history(String payment) {
        return export.get(payment).withArrayProperty("earlier_refunds");
    }

    private void load(List<String> ids, int status) throws IOException, InterruptedException {
        assertThat(guide.load(ids.stream().map(id -> export.get(id).toString()).toList()))
                .containsExactly(ids.size() + " " + status);
    }

    /** Returns the status and the state. Repeats a request that is over the caller's rate limit, as the API tells callers to. */
    private String send(Request request) {

        Response response = caller.refund(request.key(), request.payment(), request.minor(), "EUR");
        for (int repeats = 0; response.status() == 429 && repeats < 30; repeats++) {
            long seconds =
                    response.raw().headers().firstValueAsLong("Retry-After").orElseThrow();
            LockSupport.parkNanos(Duration.ofSeconds(seconds).toNanos());
            response = caller.refund(request.key(), request.payment(), request.minor(), "EUR");
        }
        return response.brief();
    }

    /** The shared fakes send no webhook by themselves, because other tests choose which ones arrive. */
    private void deliverWebhooks() {
        List<String> events = fake.events();
        for (String event : events.subList(deliveredEvents, events.size())) {
            if (event.contains(idPrefix)) {
                SharedStack.deliver(provider, event);
            }
        }
        deliveredEvents = events.size();
    }

    /** How many of this shop's refunds the operators see as orphans. */
    private long orphans() {
        var ids = payments.stream().flatMap(id -> fake.refundIds(id).stream()).collect(Collectors.toSet());
        var operators = new OperatorProbe(SharedStack.STACK);
        long orphans = 0;
        for (String cursor = "0"; !cursor.isEmpty(); ) {
            Response page = operators.get("/orphans?limit=500&cursor=" + cursor);
            assertThat(page.status()).isEqualTo(200);
            orphans += page.body()
                    .path("items")
                    .valueStream()
                    .filter(orphan -> orphan.path("provider").asString().equals(provider))
                    .filter(orphan ->
                            ids.contains(orphan.path("provider_refund_id").asString("")))
                    .count();
            cursor = page.text("next_cursor");
        }
        return orphans;
    }

    private long count(String table, String condition) {
        return records.updates
                .sql("SELECT COUNT(*) FROM " + table + " WHERE caller = ? AND payment_id LIKE ? AND " + condition)
                .params(CALLER, idPrefix + "%")
                .query(Long.class)
                .single();
    }

    @Override
    public void close() {
        fake.observeRequestsAndResponses((request, response) -> {});
    }
}
