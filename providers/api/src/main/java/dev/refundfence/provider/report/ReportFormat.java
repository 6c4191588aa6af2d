package dev.refundfence.provider.report;

import dev.refundfence.csv.CsvFile;
import java.util.List;

/** A kind of settlement file. The application finds implementations as it finds a {@code ProviderType}. Thread-safe. */
public interface ReportFormat {

    /** The value of {@code settlement-format} that selects it, in lower case. A provider of the type with this name takes it by default. */
    String name();

    /** For people, such as "Adyen's settlement details report". */
    String title();

    /** Whether a file with this first row, in lower case, is of this format. */
    boolean recognises(List<String> header);

    /** Whether a file of this format shows that its end is missing. */
    default boolean marksItsEnd() {
        return false;
    }

    /**
     * Begins one pass over the file. Throws {@link IllegalArgumentException} with the fix if it lacks columns.
     *
     * @param account as the provider names it; empty if it is not configured
     */
    Report open(CsvFile csv, String account);
}
