import io.temporal.activity.ActivityInterface;

/** The order service's own activity. */
@ActivityInterface
public interface Mailer {

    /** {@code to} is {@code customer} or {@code support}. */
    void email(String to, String returnId, String text);
}
