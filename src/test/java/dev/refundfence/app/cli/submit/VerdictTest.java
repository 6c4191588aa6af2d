package dev.refundfence.app.cli.submit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.cli.call.RefusedException;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.app.cli.submit.Order.RefundLine;
import dev.refundfence.app.cli.submit.Sender.Verdict;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpHeaders;

class VerdictTest {

    private static final Order ORDER = new RefundLine("r-1", "pay-1", 5, "EUR", null, null);

    @ParameterizedTest
    @CsvSource({
        "201, , accepted",
        "200, , replayed",
        "422, exceeds_refundable, refused",
        "422, operation_key_conflict, conflict",
        "409, payment_conflict, conflict",
        "400, body_invalid, refused",
        "401, replayed_request, again",
        "408, , again",
        "429, rate_limited, again",
        "500, internal_error, again",
        "503, database_unavailable, again",
        "504, , again"
    })
    void each_status_means_one_thing(int status, String code, String content) {
        String body = code == null ? "{\"operation_key\": \"r-1\"}" : "{\"code\": \"" + code + "\"}";

        String verdict = switch (Verdict.of(reply(status, body, null), ORDER)) {
            case Verdict.Final result -> result.answer().status().word();
            case Verdict.Retry again -> "again";
        };

        assertThat(verdict).isEqualTo(content);
    }

    @ParameterizedTest
    @CsvSource({
        "200, <html>please log in</html>",
        "200, {\"operation_key\": \"r-2\"}",
        "302, ''",
        "404, {\"code\": \"not_found\"}",
        "400, <html>bad gateway settings</html>",
        "401, {\"code\": \"signature_invalid\"}",
        "500, {\"code\": \"database_refused\"}"
    })
    void what_cannot_be_the_answer_to_this_line_ends_the_run(int status, String body) {
        assertThatThrownBy(() -> Verdict.of(reply(status, body, null), ORDER)).isInstanceOf(RefusedException.class);
    }

    @Test
    void retry_after_is_read_as_seconds_or_as_a_date() {
        String date = DateTimeFormatter.RFC_1123_DATE_TIME.format(
                ZonedDateTime.now(ZoneOffset.UTC).plusMinutes(2));

        assertThat(retryAfter("7")).isEqualTo(Duration.ofSeconds(7));
        assertThat(retryAfter(date)).isBetween(Duration.ofSeconds(100), Duration.ofSeconds(120));
        assertThat(retryAfter("soon")).isNull();
        assertThat(retryAfter(null)).isNull();
    }

    private static Duration retryAfter(String header) {
        return ((Verdict.Retry) Verdict.of(reply(503, "", header), ORDER)).retryAfter();
    }

    private static Reply reply(int status, String body, String retryAfter) {
        HttpHeaders headers = new HttpHeaders();
        if (retryAfter != null) {
            headers.set("Retry-After", retryAfter);
        }
        return new Reply(status, headers, body);
    }
}
