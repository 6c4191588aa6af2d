package dev.refundfence.app.crash;

import java.util.List;
import java.util.stream.Stream;

/** A path that a refund takes through the application, determined by the ledger's behaviour. */
enum Route {
    PLAIN,
    REPLY_LOST,
    /** Its debit is settled. */
    REFUSED,
    ODD_AMOUNT;

    /** The steps to crash on this route. Its other steps are covered by an earlier route. */
    List<String> steps() {
        return switch (this) {
            case PLAIN -> List.of("accept", "claim", "send", "complete");
            case REPLY_LOST -> List.of("reschedule", "reconcile");
            case REFUSED -> List.of("fail");
            case ODD_AMOUNT -> List.of("manualReview");
        };
    }

    /** The ledger faults that cause this route. */
    Stream<String> faults() {
        return switch (this) {
            case PLAIN, REFUSED -> Stream.of();
            case REPLY_LOST -> Stream.of("cut_reply times=1");
            // A truthful look-up of its outflow could overtake the write, and there would be no review.
            case ODD_AMOUNT -> Stream.of("wrong_amount times=1", "wrong_amount on=look_up times=1");
        };
    }
}
