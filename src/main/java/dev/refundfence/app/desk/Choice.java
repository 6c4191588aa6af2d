package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Words.say;

import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer.Refused;
import dev.refundfence.store.review.Standing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A resolution in plain words: what it will do to the money and our records, and whether a second person must approve. */
record Choice(String word, String title, String money, String books, boolean needsApproval) {

    /** {@code amount}: as it is shown. */
    static Choice of(Resolution resolution, String amount, boolean needsApproval) {
        String word = resolution.word();
        return new Choice(
                word,
                Words.of("choice", word),
                Words.of("money", word, amount),
                Words.of("books", word, amount),
                needsApproval);
    }

    static List<Choice> offered(Standing standing, String amount) {
        return standing.offered().stream()
                .map(choice -> of(choice.resolution(), amount, choice.needsApproval()))
                .toList();
    }

    /** As it is for a refund that is never sent again. */
    Choice withoutResend() {
        return word.equals(Resolution.LOOK_UP_AGAIN.word())
                ? new Choice(word, title, say("reads.only_read"), books, needsApproval)
                : this;
    }

    /** The titles of the choices that are not possible now, by the reason. */
    static Map<Told, List<String>> impossible(Story story, Reader reader) {
        Map<Told, List<String>> impossible = new LinkedHashMap<>();
        for (Standing.Choice choice : story.standing().choices()) {
            Refused obstacle = choice.obstacle();
            if (obstacle != null) {
                Told why = choice.resolution() == Resolution.SEND_AGAIN && story.reads() != null
                        ? Told.of(say("reads.never_again"))
                        : Told.refusal(ReviewService.problem(obstacle), reader);
                impossible
                        .computeIfAbsent(why, any -> new ArrayList<>())
                        .add(Words.of("choice", choice.resolution().word()));
            }
        }
        return impossible;
    }
}
