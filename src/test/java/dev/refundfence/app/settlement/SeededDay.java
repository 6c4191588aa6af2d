package dev.refundfence.app.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.settlement.GeneratedReport.Movement;
import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.services.SchemaAccess;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Books and a provider's report that agree except for seeded faults, and the statement that they must give. */
public final class SeededDay {

    private enum Fault {
        NONE,
        LEFT_OUT,
        LEFT_OUT_TODAY,
        RETURN_LEFT_OUT,
        UNKNOWN,
        FAILED_IN_BOOKS,
        ONE_UNIT_MORE,
        OTHER_CURRENCY,
        SECOND_ID,
        SECOND_ENTRY,
        RETURN_NOT_BOOKED,
        RETURN_BOOKED,
        RESPONSE_LOST
    }

    private final SampleFormat format;
    private final String provider;
    private final String account;
    private final Random random;
    private final Instant now = Instant.now();
    private final List<String> expected = new ArrayList<>();
    private final Map<String, Long> sums = new TreeMap<>();

    /** {@code account}: as it is configured. */
    public SeededDay(SampleFormat format, String provider, String account) {
        this.format = format;
        this.provider = provider;
        this.account = account;
        long seed = Long.getLong("refunds.seed", 20_261_231);
        System.out.println("-Dseed=" + seed);
        random = new Random(seed);
    }

    /** Seeds our records and writes the report. The kinds of fault take turns, at random places; the first refund is left out. */
    public void write(SchemaAccess schema, Path file, int refunds, int faults) throws IOException, SQLException {
        Map<Integer, Fault> places = new HashMap<>(Map.of(0, Fault.LEFT_OUT));
        while (places.size() < faults) {
            places.putIfAbsent(
                    random.nextInt(refunds), Fault.values()[1 + places.size() % (Fault.values().length - 1)]);
        }
        Instant from = now.minus(Duration.ofDays(20));
        List<String> currencies = List.of("EUR", "EUR", "USD", "JPY", format == SampleFormat.PAYPAL ? "HUF" : "KWD");
        try (Writer out = Files.newBufferedWriter(file);
                SeededBooks books = new SeededBooks(schema, provider, account)) {
            GeneratedReport report = new GeneratedReport(format, account, out);
            report.begin(from, now);
            for (int i = 0; i < refunds; i++) {
                Instant at = from.plusMillis(Duration.ofDays(10).toMillis() / refunds * i);
                Money amount =
                        new Money(1 + random.nextInt(500_000), currencies.get(random.nextInt(currencies.size())));
                String key = String.format(Locale.ROOT, "key-%s-%012d", provider, i);
                Movement refund = new Movement(id(key), key, "pi_" + key.replace('-', '_'), amount, at, 1);
                if (i % 50 == 0) {
                    report.payment("P" + i, at.minus(Duration.ofDays(3)));
                }
                seed(books, report, refund, places.getOrDefault(i, Fault.NONE));
            }
            report.end(now);
        }
    }

    /** Every fault by its name and nothing else, and the totals to the unit. */
    public void check(JsonNode statement) {
        assertThat(statement
                        .path("differences")
                        .valueStream()
                        .map(found -> found.path("name").asString() + " "
                                + found.path("provider_refund_id").asString() + " "
                                + found.path("open").asBoolean()))
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(statement.path("open").asLong())
                .isEqualTo(expected.stream().filter(one -> one.endsWith("true")).count());
        Map<String, Long> shown = new TreeMap<>();
        for (JsonNode total : statement.path("totals")) {
            total.properties().stream()
                    .filter(sum -> sum.getValue().path("count").asLong(0) > 0)
                    .forEach(sum -> shown.put(
                            total.path("currency").asString() + " " + sum.getKey(),
                            sum.getValue().path("minor").asLong()));
        }
        assertThat(shown).isEqualTo(sums);
    }

    private void seed(SeededBooks books, GeneratedReport report, Movement refund, Fault fault)
            throws SQLException, IOException {
        if (fault != Fault.UNKNOWN) {
            book(books, refund, fault);
        }
        Money amount = refund.amount();
        switch (fault) {
            case LEFT_OUT, LEFT_OUT_TODAY -> {}
            case ONE_UNIT_MORE ->
                write(report, with(refund, refund.id(), new Money(amount.minor() + 1, amount.currency()), 1), false);
            case OTHER_CURRENCY -> write(report, with(refund, refund.id(), new Money(amount.minor(), "CHF"), 1), false);
            default -> write(report, refund, false);
        }
        // PayPal has no second entry under the same id.
        boolean secondId = fault == Fault.SECOND_ID || (fault == Fault.SECOND_ENTRY && format == SampleFormat.PAYPAL);
        String id = secondId ? id(refund.id()) : refund.id();
        switch (fault) {
            case SECOND_ID, SECOND_ENTRY -> write(report, with(refund, id, amount, 2), false);
            case RETURN_NOT_BOOKED, RETURN_BOOKED -> write(report, refund, true);
            default -> {}
        }
        if (fault != Fault.NONE) {
            expected.add(difference(fault).replace("ID", id));
        }
    }

    private static String difference(Fault fault) {
        return switch (fault) {
            case LEFT_OUT, RETURN_LEFT_OUT -> "missing ID true";
            case LEFT_OUT_TODAY -> "not_yet ID false";
            case UNKNOWN, FAILED_IN_BOOKS -> "not_in_books ID true";
            case ONE_UNIT_MORE, OTHER_CURRENCY -> "other_amount ID true";
            case SECOND_ID, SECOND_ENTRY -> "twice ID true";
            case RETURN_NOT_BOOKED -> "came_back ID true";
            case RETURN_BOOKED -> "came_back ID false";
            case RESPONSE_LOST -> "not_booked_yet ID true";
            case NONE -> throw new IllegalArgumentException("no fault");
        };
    }

    private void book(SeededBooks books, Movement refund, Fault fault) throws SQLException {
        String state = switch (fault) {
            case RETURN_LEFT_OUT, RETURN_BOOKED -> "returned";
            case FAILED_IN_BOOKS -> "failed";
            case RESPONSE_LOST -> "manual_review";
            default -> "succeeded";
        };
        if (fault != Fault.NONE) {
            books.payment(refund.key(), refund.payment(), refund.amount());
        }
        books.refund(
                refund.key(),
                refund.id(),
                state,
                refund.amount(),
                fault == Fault.LEFT_OUT_TODAY ? now.minusSeconds(3_600) : refund.at());
        if (state.equals("succeeded") || state.equals("returned")) {
            add("refunded_in_books", refund.amount());
        }
        if (state.equals("returned")) {
            add("came_back_in_books", refund.amount());
        }
    }

    private void write(GeneratedReport report, Movement movement, boolean isReturn) throws IOException {
        report.refund(movement, isReturn);
        add(isReturn ? "came_back_in_file" : "refunded_in_file", movement.amount());
    }

    private void add(String column, Money amount) {
        sums.merge(amount.currency() + " " + column, amount.minor(), Long::sum);
    }

    private static Movement with(Movement refund, String id, Money amount, int entry) {
        return new Movement(id, refund.key(), refund.payment(), amount, refund.at(), entry);
    }

    /** In no order, like a provider's. */
    private String id(String of) {
        return (format == SampleFormat.STRIPE ? "re_" : "") + Sha256.hex(of).substring(0, 20);
    }
}
