package dev.refundfence.app.desk;

import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The result of a form, shown at the top of a page. After a redirect it is shown once.
 *
 * @param good false for a refusal
 */
record Notice(boolean good, String text) {

    /** The model's attribute. */
    static final String ATTRIBUTE = "notice";

    static void done(RedirectAttributes redirect, String text) {
        redirect.addFlashAttribute(ATTRIBUTE, new Notice(true, text));
    }

    static void refused(RedirectAttributes redirect, String text) {
        redirect.addFlashAttribute(ATTRIBUTE, refusal(text));
    }

    static Notice refusal(String text) {
        return new Notice(false, text);
    }
}
