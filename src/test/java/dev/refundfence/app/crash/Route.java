package dev.refundfence.app.crash;

import java.util.List;
import java.util.stream.Stream;

/** A path that a refund takes through the application, determined by the ledger's behaviour. */
enum Route {
    PLAIN,
    RESPONSE_LOST,
    /** Its debit is settled. */
    REJECTED,
    ODD_AMOUNT;

    /** The steps to crash on this route. Its other steps are covered by an earlier route. */
    List<String> steps() {
        return switch (this) {
            case PLAIN -> List.of("accept", "claim", "send", "complete");
            case RESPONSE_LOST -> List.of("reschedule", "reconcile");
            case REJECTED -> List.of("fail");
            case ODD_AMOUNT -> List.of("manualReview");
        };
    }

    /** The ledger faults that cause this route. */
    Stream<String> faults() {
        return switch (this) {
            case PLAIN, REJECTED -> Stream.of();
            case RESPONSE_LOST -> Stream.of("cut_response times=1");
            // A truthful lookup of its outflow could overtake the write, and there would be no review.
            case ODD_AMOUNT -> Stream.of("wrong_amount times=1", "wrong_amount on=lookup times=1");
        };
    }
}
