package dev.refundfence.app.desk.page;

import dev.refundfence.http.ProblemException;
import java.io.Serializable;
import java.util.List;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The success or rejection of a form, shown at the top of the next page, and only once. */
public record Notice(boolean success, List<Message> parts) implements Serializable {

    /** The name of the model attribute that the layout shows. */
    public static final String ATTRIBUTE = "notice";

    public Notice(boolean success, String text) {
        this(success, List.of(Message.of(text)));
    }

    public static void flashSuccess(RedirectAttributes redirect, String text) {
        redirect.addFlashAttribute(ATTRIBUTE, new Notice(true, text));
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
        return new Notice(false, List.of(why));
    }

    public static Notice rejection(String text) {
        return new Notice(false, text);
    }
}
