package dev.refundfence.app.settlement;

import dev.refundfence.app.settings.InstalledProviders;
import dev.refundfence.provider.report.ReportFormat;
import java.util.Locale;

/** The formats that the tests can write. */
public enum SampleFormat {
    PLAIN,
    STRIPE,
    ADYEN,
    PAYPAL;

    ReportFormat installed() {
        return InstalledProviders.formats().get(word());
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
