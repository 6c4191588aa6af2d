package dev.refundfence.app.desk;

import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvWriter;
import dev.refundfence.store.database.OperatorActions;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;

/** Streams lists as CSV files, and records who took them. */
@Component
class Downloads {

    private static final Logger LOG = LoggerFactory.getLogger(Downloads.class);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxxx", Locale.ROOT);

    private final OperatorActions actions;

    Downloads(OperatorActions actions) {
        this.actions = actions;
    }

    /** Writes a whole CSV file. */
    interface Body {
        void write(OutputStream bytes) throws IOException;
    }

    void send(
            Reader reader,
            String name,
            Query query,
            HttpServletResponse response,
            List<String> header,
            Consumer<CsvWriter> rows) {
        send(reader, name, query, response, bytes -> {
            CsvWriter csv = new CsvWriter(bytes, header.toArray(String[]::new));
            rows.accept(csv);
            csv.flush();
        });
    }

    /** If {@code body} fails after the first bytes, the server drops the connection, and the browser discards the file. */
    void send(Reader reader, String name, Query query, HttpServletResponse response, Body body) {
        actions.record(
                new OperatorActions.Action(reader.name(), OperatorActions.Kind.EXPORT, null, query.at(name), null));
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                "attachment; filename=\"" + name + "-" + LocalDate.ofInstant(reader.now(), reader.zone()) + ".csv\"");
        try {
            body.write(response.getOutputStream());
        } catch (IOException | UncheckedIOException gone) {
            LOG.info("the download of {} was stopped", name);
        } catch (RuntimeException failure) {
            if (!response.isCommitted()) {
                // Makes room for the error page.
                response.reset();
            }
            throw failure;
        }
    }

    /** ISO 8601 with the zone's offset; null stays null. */
    static @Nullable String time(@Nullable Instant time, ZoneId zone) {
        return time == null ? null : TIME.format(time.atZone(zone));
    }

    /** In major units, with a decimal point; null stays null. */
    static @Nullable String amount(@Nullable Money amount) {
        return amount == null ? null : amount.toString().replace(" " + amount.currency(), "");
    }
}
