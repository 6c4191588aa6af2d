package dev.refundfence.app.reviews;

import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.SettlementLine;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A part of a settlement file: which file, and some of its lines. */
record SettlementBody(@Nullable String fileSha256, @Nullable List<Line> lines) {

    static final int MOST_LINES = 200;

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    /** As it stands in the file. {@code providerKey} may be left out. */
    record Line(
            long line,
            @Nullable String providerKey,
            String providerRefundId,
            long amountMinor,
            String currency,
            String status) {

        SettlementLine read() {
            if (line < 1) {
                throw StrictJson.invalid("line must be the line's number in the file, from 1");
            }
            try {
                return new SettlementLine(
                        line,
                        providerKey,
                        providerRefundId,
                        new Money(amountMinor, currency),
                        SettlementLine.Status.of(status));
            } catch (IllegalArgumentException wrong) {
                throw StrictJson.invalid("line " + line + ": " + wrong.getMessage());
            }
        }

        /** Without its content, which may be anything. */
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "line %d", line);
        }
    }

    String hash() {
        if (fileSha256 == null || !HASH.matcher(fileSha256).matches()) {
            throw StrictJson.invalid("file_sha256 must be the SHA-256 of the whole file, 64 digits of 0-9 a-f");
        }
        return fileSha256;
    }

    /** All lines, or a refusal of all. */
    List<SettlementLine> read() {
        hash();
        if (lines == null || lines.isEmpty() || lines.size() > MOST_LINES || lines.contains(null)) {
            throw StrictJson.invalid("lines must be 1 to " + MOST_LINES + " lines of the file");
        }
        return lines.stream().map(Line::read).toList();
    }
}
