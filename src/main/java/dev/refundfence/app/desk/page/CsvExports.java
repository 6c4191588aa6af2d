package dev.refundfence.app.desk.page;

import dev.refundfence.app.batch.CsvDownload;
import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvWriter;
import dev.refundfence.engine.db.OperatorActions;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Streams lists as CSV downloads, and records each download in the audit log. */
@Component
public class CsvExports {

    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxxx", Locale.ROOT);

    private final OperatorActions actions;

    CsvExports(OperatorActions actions) {
        this.actions = actions;
    }

    public void export(
            CurrentUser user,
            String name,
            ListFilters query,
            HttpServletResponse response,
            List<String> header,
            Consumer<CsvWriter> rows)
            throws IOException {
        export(user, name, query, response, bytes -> {
            CsvWriter csv = new CsvWriter(bytes, header.toArray(String[]::new));
            rows.accept(csv);
            csv.flush();
        });
    }

    public void export(
            CurrentUser user, String name, ListFilters query, HttpServletResponse response, CsvDownload.BodyWriter body)
            throws IOException {
        actions.record(
                new OperatorActions.Action(user.name(), OperatorActions.Kind.EXPORT, null, query.toUrl(name), null));
        CsvDownload.send(response, name + "-" + LocalDate.ofInstant(user.now(), user.zone()) + ".csv", body);
    }

    /** ISO 8601 with the zone's offset; null stays null. */
    public static @Nullable String time(@Nullable Instant time, ZoneId zone) {
        return time == null ? null : TIME_FORMAT.format(time.atZone(zone));
    }

    /** In major units, with a decimal point; null stays null. */
    public static @Nullable BigDecimal amount(@Nullable Money amount) {
        return amount == null ? null : amount(amount.minor(), amount.currency());
    }

    /** In major units. {@code minor} may be negative. */
    public static BigDecimal amount(long minor, String currency) {
        return BigDecimal.valueOf(minor, Money.decimals(currency));
    }
}
