package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.sql.DatabaseFailedException;
import java.io.IOException;
import java.sql.SQLException;
import org.jooq.exception.DataAccessException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletResponse;

class DatabaseProblemsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            lock wait timeout, 1205, a database lock was busy
            deadlock,          1213, a database lock was busy
            NOWAIT,            3572, a database lock was busy
            server shutdown,   1053, the database is unavailable
            """)
    void response_tells_a_busy_lock_from_an_outage(String error, int code, String detail) throws IOException {
        var cause = new DataAccessException(error, new SQLException(error, "HY000", code));
        var response = new MockHttpServletResponse();

        new DatabaseProblems().databaseUnavailable(new DatabaseFailedException(error, cause), response);

        assertThat(response.getStatus()).isEqualTo(503);
        assertThat(response.getContentAsString()).contains(detail, "send the same request again");
    }
}
