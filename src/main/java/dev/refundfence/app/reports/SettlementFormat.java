package dev.refundfence.app.reports;

import dev.refundfence.csv.CsvFile;
import dev.refundfence.provider.adyen.AdyenReport;
import dev.refundfence.provider.paypal.PayPalReport;
import dev.refundfence.provider.report.Report;
import dev.refundfence.provider.stripe.StripeReport;
import java.util.List;
import java.util.Locale;

/** The kinds of settlement file. docs/settlement-files.md says what is read of each. */
public enum SettlementFormat {
    PLAIN("our plain form"),
    STRIPE("Stripe's itemized report"),
    ADYEN("Adyen's settlement details report"),
    PAYPAL("PayPal's settlement report");

    private final String title;

    SettlementFormat(String title) {
        this.title = title;
    }

    /** Chooses by the first row, in lower case. Throws {@link IllegalArgumentException} if no format has such a row. */
    public static SettlementFormat of(List<String> head) {
        if (head.contains("provider_refund_id")) {
            return PLAIN;
        }
        if (head.contains("reporting_category")) {
            return STRIPE;
        }
        if (head.contains("psp reference")) {
            return ADYEN;
        }
        if (!head.isEmpty() && head.getFirst().equals("rh")) {
            return PAYPAL;
        }
        throw new IllegalArgumentException("its first row is that of no settlement file. Bring " + STRIPE.title + ", "
                + ADYEN.title + " or " + PAYPAL.title + " as it was downloaded, or a CSV file with the header "
                + PlainReport.COLUMNS);
    }

    public Report report(CsvFile csv, String account) {
        return switch (this) {
            case PLAIN -> new PlainReport(csv, account);
            case STRIPE -> new StripeReport(csv, account);
            case ADYEN -> new AdyenReport(csv, account);
            case PAYPAL -> new PayPalReport(csv, account);
        };
    }

    /** The value in settings and statements. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether a file of this format shows that its end is missing. */
    public boolean marksItsEnd() {
        return this == ADYEN || this == PAYPAL;
    }

    /** Throws {@link IllegalArgumentException} for another text than a {@link #word}. */
    public static SettlementFormat ofWord(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** For people. */
    public String title() {
        return title;
    }
}
