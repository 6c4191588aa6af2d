package dev.refundfence.app.batch;

import dev.refundfence.sql.DatabaseFailedException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.EOFException;
import java.io.IOException;
import org.springframework.security.access.prepost.PreAuthorize;

/** A controller whose download fails after the parameter {@code bytes}. The parameter {@code fault} is {@code bug} or {@code database}. */
public class BreakingDownload {

    @PreAuthorize("hasRole('VIEWER')")
    public void send(HttpServletRequest request, HttpServletResponse response) throws IOException {
        CsvDownload.send(response, "half.csv", bytes -> {
            bytes.write(new byte[Integer.parseInt(request.getParameter("bytes"))]);
            // MySQL's driver reports a lost connection with this cause.
            throw request.getParameter("fault").equals("database")
                    ? new DatabaseFailedException("Communications link failure", new EOFException())
                    : new IllegalStateException("a bug");
        });
    }
}
