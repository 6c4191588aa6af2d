package dev.refundfence.app.run;

import java.util.List;
import java.util.stream.Stream;

/** A way that a refund takes through the application, by what the ledger does to it. */
enum Route {
    PLAIN,
    REPLY_LOST,
    /** Its debit is settled. */
    REFUSED,
    ODD_AMOUNT;

    /** The steps that are crashed on this way; the others are on an earlier one. */
    List<String> steps() {
        return switch (this) {
            case PLAIN -> List.of("accept", "claim", "send", "complete");
            case REPLY_LOST -> List.of("reschedule", "reconcile");
            case REFUSED -> List.of("fail");
            case ODD_AMOUNT -> List.of("manualReview");
        };
    }

    /** What makes the ledger send a refund this way, as {@link LyingLedger#lies} takes it. */
    Stream<String> faults() {
        return switch (this) {
            case PLAIN, REFUSED -> Stream.of();
            case REPLY_LOST -> Stream.of("cut_reply times=1");
            case ODD_AMOUNT -> Stream.of("wrong_amount times=1");
        };
    }
}
