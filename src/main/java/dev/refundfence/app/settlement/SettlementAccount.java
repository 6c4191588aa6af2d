package dev.refundfence.app.settlement;

import dev.refundfence.app.reports.SettlementFormat;
import java.time.Duration;

/**
 * The settings of a provider that concern its settlement files.
 *
 * @param provider its configured name
 * @param account its configured account
 * @param format what it takes besides the plain form
 * @param delay how long after its booking a refund may be in no file
 */
public record SettlementAccount(String provider, String account, SettlementFormat format, Duration delay) {

    /** The account without its mode or region; empty if none is configured. */
    String nameInFiles() {
        return account.equals("default") ? "" : account.replaceFirst("/.*", "");
    }
}
