package dev.refundfence.app.desk.page;

import dev.refundfence.http.ProblemException;
import java.io.Serializable;
import java.util.List;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The success or rejection of a form, shown at the top of the next page, and only once. */
public record Notice(Kind kind, List<Message> parts) implements Serializable {

    /** The name of the model attribute that the layout shows. */
    public static final String ATTRIBUTE = "notice";

    public enum Kind {
        SUCCESS,
        /** Some of the selected items were changed, and others were rejected. */
        PARTIAL,
        /** Nothing was changed, so the same form may be submitted again. */
        REJECTION;

        public static Kind of(long changed, long rejected) {
            if (rejected == 0) {
                return SUCCESS;
            }
            return changed == 0 ? REJECTION : PARTIAL;
        }
    }

    public Notice(Kind kind, String text) {
        this(kind, List.of(Message.of(text)));
    }

    public boolean success() {
        return kind == Kind.SUCCESS;
    }

    public static void flashSuccess(RedirectAttributes redirect, String text) {
        redirect.addFlashAttribute(ATTRIBUTE, new Notice(Kind.SUCCESS, text));
    }

    public static void flashRejection(RedirectAttributes redirect, String text) {
        redirect.addFlashAttribute(ATTRIBUTE, rejection(text));
    }

    /** Runs the command. The next page shows {@code done}, or {@code notDone} and the reason. Returns false if it was rejected. */
    public static boolean runAndFlashOutcome(
            Runnable command, String done, String notDone, CurrentUser user, RedirectAttributes redirect) {
        try {
            command.run();
            flashSuccess(redirect, done);
            return true;
        } catch (ProblemException rejected) {
            redirect.addFlashAttribute(
                    ATTRIBUTE, rejection(Message.rejection(rejected, user).prefixedWith(notDone)));
            return false;
        }
    }

    public static Notice rejection(Message why) {
        return new Notice(Kind.REJECTION, List.of(why));
    }

    public static Notice rejection(String text) {
        return new Notice(Kind.REJECTION, text);
    }
}
