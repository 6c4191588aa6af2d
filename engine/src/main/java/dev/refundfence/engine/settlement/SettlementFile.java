package dev.refundfence.engine.settlement;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.refundfence.core.LowerCaseEnum;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An uploaded settlement file.
 *
 * @param id the same whenever the same bytes are uploaded for the same account
 * @param uploadedBy the operator who uploaded it first
 * @param uploadedAt the time of that first upload, by the database's clock
 * @param linesDone how many refund lines have been stored or, once all are, compared
 */
public record SettlementFile(
        long id, Content content, String uploadedBy, Instant uploadedAt, State state, long linesDone) {

    public enum State implements LowerCaseEnum {
        /** The file's lines are being stored. No comparison uses them yet. */
        STORING,
        /** Storing has stopped, and no comparison uses the file's lines. Uploading the file again resumes it. */
        INTERRUPTED,
        /** All lines are stored. Those that differ from our records are being recorded as evidence, which we then check with the provider. */
        COMPARING,
        /** The comparison has finished, and its totals and differences ({@link Statement}) can be shown. */
        DONE;

        @JsonValue
        @Override
        public String word() {
            return LowerCaseEnum.super.word();
        }
    }

    /**
     * What is known of a file before it is stored.
     *
     * @param sha256 of its bytes, in hexadecimal digits
     * @param format the name of its format, such as {@code plain}
     * @param name for display, at most 200 characters
     * @param refundLines how many of its lines are about refunds
     * @param periodFrom the start of the time that it covers; null if it has no dates
     * @param periodUntil the end of that time; null if {@code periodFrom} is
     * @param ignoredWarning the warning that the operator overrode with {@code force}, at most 300 characters; null if there was none
     * @param skippedRows its rows that may give money back and were not read, by type, in at most 300 characters; null if none
     */
    public record Content(
            String provider,
            String account,
            String sha256,
            String format,
            String name,
            long refundLines,
            @Nullable Instant periodFrom,
            @Nullable Instant periodUntil,
            @Nullable String ignoredWarning,
            @Nullable String skippedRows) {}

    public boolean beingStored() {
        return state == State.STORING;
    }

    /** Whether the file's lines are being stored or compared. */
    public boolean inProgress() {
        return beingStored() || state == State.COMPARING;
    }

    public boolean wasInterrupted() {
        return state == State.INTERRUPTED;
    }
}
