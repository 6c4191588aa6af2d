package dev.refundfence.app.reviews;

import dev.refundfence.app.RefundsProperties;
import dev.refundfence.http.ProblemException;
import java.util.List;
import org.springframework.stereotype.Component;

/** The operators who have the role {@code reviewer} on this instance. Thread-safe. */
@Component
final class Reviewers {

    private final List<String> names;

    Reviewers(RefundsProperties properties) {
        this.names = properties.operators().stream()
                .filter(operator -> operator.roles().contains("reviewer"))
                .map(operator -> operator.name())
                .toList();
    }

    /** Throws a {@link ProblemException} unless the author is one, so that what a stolen account left behind is void. */
    void requireReviewer(String author) {
        if (names.stream().noneMatch(author::equalsIgnoreCase)) {
            throw new ProblemException(
                    OperatorProblem.AUTHOR_REMOVED,
                    author
                            + " is no longer a reviewer, so this cannot be approved; if it is right, a reviewer must make it anew");
        }
    }
}
