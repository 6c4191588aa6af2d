package dev.refundfence.app.batch;

import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.provider.ExportFormat;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The columns of an export.
 *
 * @param names as the file has them, but unique: the fifth column is "column 5" if it has no name, and "Amount (column 5)" if another is
 *     named Amount too
 */
record ExportColumns(List<String> names, List<List<String>> firstRows) {
    /** In place of a column's position. */
    static final int NONE = -1;

    static ExportColumns of(CsvFile csv) {
        List<String> written = csv.headerAsWritten();
        if (BatchFileParser.isTooLong(written)) {
            throw new InvalidFileException(BatchProblem.HEADER_INVALID, csv.headerLine(), Kind.HEADER_TOO_LONG.with());
        }
        List<String> lowerCase =
                written.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        return new ExportColumns(
                IntStream.range(0, written.size())
                        .mapToObj(i -> {
                            if (written.get(i).isEmpty()) {
                                return "column " + (i + 1);
                            }
                            return Collections.frequency(lowerCase, lowerCase.get(i)) == 1
                                    ? written.get(i)
                                    : written.get(i) + " (column " + (i + 1) + ")";
                        })
                        .toList(),
                csv.peek());
    }

    /** Null unless the provider recognizes the file as its own export. */
    ExportFormat.@Nullable Layout layoutIn(ExportFormat format) {
        List<String> header =
                names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        return Stream.concat(
                        Stream.ofNullable(format.recognize(header)),
                        firstRows.stream()
                                .filter(row -> row.size() <= header.size())
                                .flatMap(row -> Stream.ofNullable(format.recognizeByRow(header, row))))
                .findFirst()
                .orElse(null);
    }

    /** The position from 0 of the column with this name, in any case; {@link #NONE} if there is none. */
    int positionOf(String name) {
        return IntStream.range(0, names.size())
                .filter(i -> names.get(i).equalsIgnoreCase(name.strip()))
                .findFirst()
                .orElse(NONE);
    }

    /** The name of the first candidate that the file has; empty if it has none. */
    String firstOf(String... candidates) {
        return Stream.of(candidates)
                .map(this::positionOf)
                .filter(position -> position != NONE)
                .map(names::get)
                .findFirst()
                .orElse("");
    }
}
