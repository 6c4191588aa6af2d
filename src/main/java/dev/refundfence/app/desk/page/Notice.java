package dev.refundfence.app.desk.page;

import dev.refundfence.http.ProblemException;
import java.io.Serializable;
import java.util.List;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The success or refusal of a form, shown at the top of the next page, and only once. */
public record Notice(boolean success, List<Message> parts) implements Serializable {

    /** The name of the model attribute that the layout shows. */
    public static final String ATTRIBUTE = "notice";

    public Notice(boolean success, String text) {
        this(success, List.of(Message.of(text)));
    }

    public static void flashSuccess(RedirectAttributes redirect, String text) {
        redirect.addFlashAttribute(ATTRIBUTE, new Notice(true, text));
    }

    public static void flashRefusal(RedirectAttributes redirect, String text) {
        redirect.addFlashAttribute(ATTRIBUTE, refusal(text));
    }

    /** Runs the command. The next page shows {@code done}, or {@code notDone} and the reason. Returns false if it was refused. */
    public static boolean runAndFlashOutcome(
            Runnable command, String done, String notDone, CurrentUser user, RedirectAttributes redirect) {
        try {
            command.run();
            flashSuccess(redirect, done);
            return true;
        } catch (ProblemException refused) {
            redirect.addFlashAttribute(
                    ATTRIBUTE, refusal(Message.refusal(refused, user).prefixedWith(notDone)));
            return false;
        }
    }

    public static Notice refusal(Message why) {
        return new Notice(false, List.of(why));
    }

    public static Notice refusal(String text) {
        return new Notice(false, text);
    }
}
