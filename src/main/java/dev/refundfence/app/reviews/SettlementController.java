package dev.refundfence.app.reviews;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.StrictJson;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.Providers;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.SettlementLine;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.inbox.EvidenceInbox.EvidenceSource;
import dev.refundfence.store.inbox.EvidenceInbox.InboxAnswer;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Stores the lines of a settlement file as evidence. They are only hints, because an operator uploads them, not the
 * provider. The sweep wakes the refunds that get new evidence.
 */
@RestController
class SettlementController {

    private static final Logger LOG = LoggerFactory.getLogger(SettlementController.class);

    private final EvidenceInbox inbox;
    private final Providers providers;

    SettlementController(EvidenceInbox inbox, Providers providers) {
        this.inbox = inbox;
        this.providers = providers;
    }

    /**
     * The result of an import.
     *
     * @param stored new lines that match one of our refunds
     * @param seenBefore lines that were already stored
     * @param unmatched new lines that match none of our refunds
     */
    record ImportResult(int stored, int seenBefore, int unmatched) {}

    @PostMapping(path = "/operator/v1/settlements/{provider}", produces = MediaType.APPLICATION_JSON_VALUE)
    String take(@PathVariable String provider, HttpServletRequest request, Principal operator) throws IOException {
        ProviderGateway gateway = providers.find(provider);
        if (gateway == null) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "no provider is configured under this name");
        }
        SettlementBody body = RequestReader.readBody(request, SettlementBody.class);
        EvidenceSource source = new EvidenceSource(provider, gateway.account(), false);
        int stored = 0;
        int seenBefore = 0;
        int unmatched = 0;
        for (var line : body.read()) {
            switch (inbox.store(source, body.hash(), line)) {
                case InboxAnswer.Matched m -> stored++;
                case InboxAnswer.Outside o -> stored++;
                case InboxAnswer.SeenBefore s -> seenBefore++;
                case InboxAnswer.Unmatched u -> unmatched++;
            }
        }
        ImportResult result = new ImportResult(stored, seenBefore, unmatched);
        LOG.info("Settlement lines of {} imported by {}: {}", provider, operator.getName(), result);
        return OperatorJson.write(result);
    }

    /** A batch of lines from one settlement file. */
    record SettlementBody(
            @Nullable String fileSha256, @Nullable List<Line> lines) {

        static final int MAX_LINES = 200;

        private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

        /** One line of the file. {@code providerKey} is optional. */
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

            /** Omits the content, which is untrusted. */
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

        /** Validates all lines. One invalid line refuses the batch. */
        List<SettlementLine> read() {
            hash();
            if (lines == null || lines.isEmpty() || lines.size() > MAX_LINES || lines.contains(null)) {
                throw StrictJson.invalid("lines must be 1 to " + MAX_LINES + " lines of the file");
            }
            return lines.stream().map(Line::read).toList();
        }
    }
}
