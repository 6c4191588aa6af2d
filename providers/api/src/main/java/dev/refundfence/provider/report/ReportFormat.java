package dev.refundfence.provider.report;

import dev.refundfence.csv.CsvFile;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** A kind of settlement file. The application finds subclasses with {@link java.util.ServiceLoader}. Thread-safe. */
public abstract class ReportFormat {

    private final String name;
    private final String title;
    private final Predicate<List<String>> recogniser;
    private final BiFunction<CsvFile, String, Report> reader;

    /** {@code recogniser} tests a file's header for {@link #recognises}, and {@code reader} creates the parser for {@link #open}. */
    protected ReportFormat(
            String name, String title, Predicate<List<String>> recogniser, BiFunction<CsvFile, String, Report> reader) {
        this.name = name;
        this.title = title;
        this.recogniser = recogniser;
        this.reader = reader;
    }

    /**
     * The value of {@code settlement-format} that selects this format, in lower case. It is the default for providers
     * whose type has the same name.
     */
    public final String name() {
        return name;
    }

    /** Returns a human-readable title, such as "Adyen's settlement details report". */
    public final String title() {
        return title;
    }

    /** Whether a file with these column names, in lower case, is of this format. */
    public final boolean recognises(List<String> header) {
        return recogniser.test(header);
    }

    /** Whether files in this format end with a closing row, which makes it possible to detect a truncated file. */
    public boolean hasEndMarker() {
        return false;
    }

    /**
     * Creates a parser for the file. Throws an {@link IllegalArgumentException} that says what to do if columns are missing.
     *
     * @param account the merchant account as the provider's files name it; empty if it is not configured
     */
    public final Report open(CsvFile csv, String account) {
        return reader.apply(csv, account);
    }
}
