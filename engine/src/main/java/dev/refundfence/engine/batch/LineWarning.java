package dev.refundfence.engine.batch;

import dev.refundfence.core.LowerCaseEnum;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why a line may not be owed. A line is paid only if its batch's start confirms each of its warnings. */
public enum LineWarning implements LowerCaseEnum {
    /** The duplicate rule would send the refund to review. Confirming this means that the requester has seen that money. */
    MAY_BE_PAID("the payment has another refund, chargeback or manual payout, completed or in progress, that may be"
            + " for the same thing"),
    /** For example, Adyen's report has the rows Settled and Refunded for one payment. */
    REFUNDED_IN_FILE("the file says that the payment was refunded or charged back"),
    /** Lines that name an item, such as a ticket's number, never get this warning. */
    REPEATS_LINE("an earlier line has the same payment and amount"),
    /** For example, the file lists a ticket of 45.00, but its payment of 135.00 also covers two tickets for another show. */
    MORE_THAN_SHOWN("the refundable balance (\"all\") is more than the amount in the file"),
    /** The line is paid under a successor key ({@link SuccessorKeys}). Somebody may have paid its customer by hand meanwhile. */
    KEY_USED(
            "an earlier refund with this key failed, was rejected, was returned, or refunded only part of the balance"),
    /** For example, an interrupted download has turned the last line's 105.00 into 10. */
    MAY_BE_CUT_OFF("the file ends without a line break, so its last value may be cut off"),
    /** For example, a line was cancelled for a voucher, and the export is uploaded again under another occasion ({@link WithdrawnLines}). */
    LINE_WITHDRAWN(
            "a line for this payment was cancelled or marked as handled in another batch, and this line may be the same refund");

    private final String message;

    LineWarning(String message) {
        this.message = message;
    }

    /** The warning in English, for a preview. */
    public String message() {
        return message;
    }

    /** The words of these warnings, separated by commas. Equal sets give equal texts. */
    static String join(Set<LineWarning> warnings) {
        return warnings.stream().sorted().map(LineWarning::word).collect(Collectors.joining(","));
    }

    /** The reverse of {@link #join}. */
    static Set<LineWarning> split(String words) {
        return Stream.of(words.split(","))
                .filter(word -> !word.isEmpty())
                .map(word -> LowerCaseEnum.parse(LineWarning.class, word))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(LineWarning.class)));
    }
}
