package dev.refundfence.app.desk;

import dev.refundfence.app.reviews.ReviewService;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer.Refused;
import dev.refundfence.store.review.Standing;
import java.util.ArrayList;
import java.util.List;

/**
 * A resolution in plain words: what it will do to the money and the books, and whether a second person must approve.
 *
 * @param obstacle why it is not possible now; empty if it is
 */
record Choice(String word, String title, String money, String books, boolean needsApproval, String obstacle) {

    /** {@code amount}: as it is shown. */
    static Choice of(Resolution resolution, String amount, boolean needsApproval, String obstacle) {
        String word = resolution.word();
        return new Choice(
                word,
                Words.of("choice", word),
                Words.of("money", word).replace("%s", amount),
                Words.of("books", word).replace("%s", amount),
                needsApproval,
                obstacle);
    }

    static List<Choice> offered(Standing standing, String amount) {
        return standing.offered().stream()
                .map(choice -> of(choice.resolution(), amount, choice.needsApproval(), ""))
                .toList();
    }

    static List<Choice> impossible(Standing standing, Reader reader) {
        List<Choice> impossible = new ArrayList<>();
        for (Standing.Choice choice : standing.choices()) {
            Refused obstacle = choice.obstacle();
            if (obstacle != null) {
                String why = Words.refusal(ReviewService.problem(obstacle), reader);
                impossible.add(of(choice.resolution(), "", choice.needsApproval(), why));
            }
        }
        return impossible;
    }
}
