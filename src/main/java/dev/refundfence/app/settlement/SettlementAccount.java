package dev.refundfence.app.settlement;

import dev.refundfence.app.settings.InstalledProviders;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.report.PlainReport;
import dev.refundfence.provider.report.Report;
import dev.refundfence.provider.report.ReportFormat;
import java.time.Duration;
import java.util.List;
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

    /** Detects the format from the header. Throws {@link IllegalArgumentException} unless it is this provider's or our plain CSV. */
    ReportFormat formatOf(CsvFile csv) {
        ReportFormat plain = new PlainReport.Format();
        String accepted = format.name().equals(plain.name())
                ? plain.title()
                : format.title() + " as it was downloaded, or " + plain.title();
        ReportFormat found = Stream.concat(Stream.of(plain, format), InstalledProviders.formats().values().stream())
                .filter(any -> any.recognises(csv.header()))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("the file's header matches no known format. Upload " + accepted));
        if (!List.of(plain.name(), format.name()).contains(found.name())) {
            throw new IllegalArgumentException(
                    "the file is " + found.title() + ", but " + provider + " accepts " + accepted
                            + ". Choose the provider that the file came from, or set refunds.providers." + provider
                            + ".settlement-format");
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
}
