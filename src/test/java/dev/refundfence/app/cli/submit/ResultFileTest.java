package dev.refundfence.app.cli.submit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.cli.submit.Answer.Status;
import dev.refundfence.app.cli.submit.Order.RefundLine;
import dev.refundfence.app.cli.submit.ResultFile.Head;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultFileTest {

    private static final Head HEAD = new Head("aa", "http://refunds", "shop");

    @TempDir
    Path folder;

    @Test
    void what_was_taken_in_is_known_again_and_what_was_refused_is_not() throws IOException {
        Path path = written();

        Tally earlier = new Tally();
        try (ResultFile again = ResultFile.open(path, HEAD, false, earlier)) {
            assertThat(again.isTaken(2)).isTrue();
            assertThat(again.isTaken(3)).isFalse();
            assertThat(again.isTaken(4)).isFalse();
        }
        assertThat(earlier.all()).isEqualTo(1);
    }

    @Test
    void line_that_a_dying_process_wrote_half_is_taken_away() throws IOException {
        Path path = written();
        String whole = Files.readString(path);
        Files.writeString(path, "{\"line\":4,\"key\":\"r-", StandardOpenOption.APPEND);

        ResultFile.open(path, HEAD, false, new Tally()).close();

        assertThat(path).hasContent(whole);
    }

    @Test
    void line_that_a_full_disk_spoilt_hides_none_of_the_others() throws IOException {
        Path path = written();
        Files.writeString(path, "{\"line\":4,\"ke{\"line\":5}\n", StandardOpenOption.APPEND);

        try (ResultFile again = ResultFile.open(path, HEAD, false, new Tally())) {
            again.add(line(6), Answer.of(Status.REPLAYED));
        }
        try (ResultFile again = ResultFile.open(path, HEAD, false, new Tally())) {
            assertThat(again.isTaken(2)).isTrue();
            assertThat(again.isTaken(4)).isFalse();
            assertThat(again.isTaken(6)).isTrue();
        }
    }

    @Test
    void other_content_another_application_and_another_client_have_answers_of_their_own() throws IOException {
        for (Head other : new Head[] {
            new Head("bb", HEAD.url(), HEAD.client()),
            new Head(HEAD.inputSha256(), "http://elsewhere", HEAD.client()),
            new Head(HEAD.inputSha256(), HEAD.url(), "other")
        }) {
            Path path = written();
            String before = Files.readString(path);

            try (ResultFile fresh = ResultFile.open(path, other, false, new Tally())) {
                assertThat(fresh.isTaken(2)).isFalse();
            }

            assertThat(folder.resolve("results.1")).hasContent(before);
            Files.delete(folder.resolve("results.1"));
            Files.delete(path);
        }
    }

    @Test
    void somebody_elses_file_is_left_as_it_is() throws IOException {
        Path path = Files.writeString(folder.resolve("results"), "my notes");

        assertThatThrownBy(() -> ResultFile.open(path, HEAD, true, new Tally()))
                .hasMessageContaining("left as it is")
                .hasMessageContaining("--results");

        assertThat(path).hasContent("my notes");
    }

    @Test
    void two_runs_do_not_write_the_same_results() throws IOException {
        Path path = written();

        try (ResultFile first = ResultFile.open(path, HEAD, false, new Tally())) {
            assertThat(first.isTaken(2)).isTrue();
            assertThatThrownBy(() -> ResultFile.open(path, HEAD, false, new Tally()))
                    .hasMessageContaining("another process is sending the same file");
        }
    }

    /** Line 2 accepted, line 3 refused. */
    private Path written() throws IOException {
        Path path = folder.resolve("results");
        try (ResultFile results = ResultFile.open(path, HEAD, false, new Tally())) {
            results.add(line(2), Answer.of(Status.ACCEPTED));
            results.add(line(3), new Answer(Status.REFUSED, "payment_unknown", "there is no such payment"));
        }
        return path;
    }

    private static Line.Good line(long number) {
        return new Line.Good(number, new RefundLine("r-" + number, "pay-1", 5, "EUR", null, null));
    }
}
