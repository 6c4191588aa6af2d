package dev.refundfence.app.settlement;

import dev.refundfence.app.batch.UploadedTable;
import dev.refundfence.app.settings.InstalledProviders;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.report.PlainReport;
import dev.refundfence.provider.report.Report;
import dev.refundfence.provider.report.ReportFormat;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of a provider that concern its settlement files.
 *
 * @param provider its configured name
 * @param account its configured account
 * @param format the provider's own report format; our plain CSV is accepted too
 * @param delay how long after we record a refund as paid it may be absent from all files before it is reported as missing
 */
public record SettlementAccount(String provider, String account, ReportFormat format, Duration delay) {

    private static final long MAX_BYTES = 1L << 30;

    /** An empty table that receives one of this account's files. */
    UploadedTable newTable() throws IOException {
        return new UploadedTable(MAX_BYTES, header -> findFormat(header).isPresent());
    }

    /** Detects the format from the header. Throws {@link IllegalArgumentException} unless it is this provider's or our plain CSV. */
    ReportFormat formatOf(CsvFile csv) {
        ReportFormat plain = new PlainReport.Format();
        String accepted = format.name().equals(plain.name())
                ? plain.title()
                : format.title() + " as it was downloaded, or " + plain.title();
        ReportFormat found = findFormat(csv.header()).orElseThrow(() -> Kind.UNKNOWN_REPORT.exception(accepted));
        if (!List.of(plain.name(), format.name()).contains(found.name())) {
            throw Kind.OTHER_REPORT.exception(found.title(), provider, accepted);
        }
        return found;
    }

    /**
     * Opens the file to be read once. It is checked against our account without the "/mode" or "/region" suffix, which reports do not
     * include.
     */
    Report open(CsvFile csv) {
        return formatOf(csv)
                .open(csv, account.equals(ProviderSettings.NO_ACCOUNT) ? "" : account.replaceFirst("/.*", ""));
    }

    /** The format that has this header, whether or not this provider accepts it. */
    private Optional<ReportFormat> findFormat(List<String> header) {
        return Stream.concat(
                        Stream.of(new PlainReport.Format(), format), InstalledProviders.formats().values().stream())
                .filter(any -> any.recognises(header))
                .findFirst();
    }
}
