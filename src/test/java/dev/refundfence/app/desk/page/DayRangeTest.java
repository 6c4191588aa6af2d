package dev.refundfence.app.desk.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.http.ProblemException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DayRangeTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private static DayRange days(Map<String, String> filters) {
        return DayRange.of(ListFilters.of(filters, List.of("from", "to", "zone")), BERLIN);
    }

    @Test
    void day_when_daylight_saving_ends_has_25_hours() {
        DayRange day = days(Map.of("from", "2026-10-25", "to", "2026-10-25", "zone", ""));
        assertThat(day.start()).isEqualTo("2026-10-24T22:00:00Z");
        assertThat(day.end()).isEqualTo("2026-10-25T23:00:00Z");
    }

    @Test
    void date_filter_uses_and_keeps_time_zone_given_in_url() {
        DayRange days = days(Map.of("from", "2026-03-02", "to", "2026-03-01", "zone", "Asia/Taipei"));
        assertThat(days.start()).isEqualTo("2026-02-28T16:00:00Z");
        assertThat(days.addToFilters(new ListFilters(Map.of())).toUrl("/x"))
                .isEqualTo("/x?from=2026-03-01&to=2026-03-02&zone=Asia%2FTaipei");
    }

    @ParameterizedTest
    @CsvSource({
        "from, 2026-02-30, “from” filter must be a date",
        "to, +999999999-12-31, “to” filter must be a date",
        "zone, Mars, “zone” filter must be",
        "form, 2026-01-01, unknown filter"
    })
    void error_says_which_filter_is_invalid(String name, String value, String rejection) {
        assertThatThrownBy(() -> days(Map.of(name, value)))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        rejected -> assertThat(rejected.detail()).contains(rejection));
    }
}
