package dev.refundfence.app.cli;

import dev.refundfence.app.movement.ListedMovement;
import dev.refundfence.csv.CsvWriter;
import dev.refundfence.engine.review.Reviews;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Saves a period's money movements as CSV, by paging through the operator API. */
@Command(
        name = "movements",
        mixinStandardHelpOptions = true,
        description = "Saves a period's refunds, chargebacks, manual payouts and returns as CSV.",
        footer = "See docs/how-to/export-movements.md.")
final class MovementsCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Option(names = "--from", required = true, paramLabel = "DAY", description = "The first day, such as 2026-12-01.")
    private LocalDate from;

    @Option(names = "--to", required = true, paramLabel = "DAY", description = "The last day, which is included.")
    private LocalDate to;

    @Option(
            names = "--zone",
            description = "The time zone of the days and of the file's times, such as Asia/Taipei (default: UTC).")
    private ZoneId zone = ZoneOffset.UTC;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Where to save the file (default: movements-FROM-TO.csv).")
    private @Nullable Path output;

    @Override
    public Integer call() {
        if (to.isBefore(from)) {
            throw new IllegalArgumentException("--to must not be before --from");
        }
        ApiClient api = ApiClient.forOperator();
        Path target = Objects.requireNonNullElse(output, Path.of("movements-" + from + "-" + to + ".csv"));
        // A download that breaks off must not leave a file that looks complete.
        Path partial = Path.of(target + ".part");
        try (Closeable _ = () -> Files.deleteIfExists(partial)) {
            long count = download(api, partial);
            Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
            spec.commandLine().getOut().println("Saved " + count + " movements to " + target);
            spec.commandLine().getOut().flush();
            return ExitStatus.SUCCESS;
        } catch (IOException | UncheckedIOException failed) {
            throw new IllegalArgumentException("cannot write " + target + " (" + failed + ")", failed);
        }
    }

    private long download(ApiClient api, Path file) throws IOException {
        String path = "/movements?limit=" + Reviews.MAX_PAGE_SIZE + "&from="
                + from.atStartOfDay(zone).toInstant() + "&to="
                + to.plusDays(1).atStartOfDay(zone).toInstant();
        long count = 0;
        try (OutputStream bytes = Files.newOutputStream(file)) {
            var csv = new CsvWriter(bytes, ListedMovement.CSV_COLUMNS.toArray(String[]::new));
            String cursor = "";
            do {
                JsonNode page = api.get(cursor.isEmpty() ? path : path + "&cursor=" + ApiClient.encode(cursor));
                for (JsonNode item : page.required("items")) {
                    ApiClient.read(item, ListedMovement.class).writeTo(csv, zone);
                    count++;
                }
                cursor = page.path("next_cursor").stringValueOpt().orElse("");
            } while (!cursor.isEmpty());
            csv.flush();
        }
        return count;
    }
}
