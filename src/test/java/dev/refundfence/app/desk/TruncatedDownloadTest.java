package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.refundfence.app.batch.BreakingDownload;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** A download that fails never looks complete, under the exception handlers of the desk and under those of the APIs. */
@Tag("service")
@Tag("slow")
class TruncatedDownloadTest {
    private static final String PATH = "/desk/breaking.csv";

    private final DeskFixture desk = DeskFixture.shared();
    private final RequestMappingHandlerMapping mappings =
            desk.context.getBean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class);
    private final RequestMappingInfo mapping = RequestMappingInfo.paths(PATH)
            .options(mappings.getBuilderConfiguration())
            .build();

    /** A controller's package selects its exception handlers. */
    private static final class AtTheDesk extends BreakingDownload {}

    @AfterEach
    void removeController() {
        mappings.unregisterMapping(mapping);
    }

    @ParameterizedTest
    @CsvSource({"true,bug,500", "true,database,503", "false,bug,500", "false,database,503"})
    void failed_download_never_looks_like_a_complete_file(boolean atDesk, String fault, int status) throws Exception {
        mappings.registerMapping(
                mapping,
                atDesk ? new AtTheDesk() : new BreakingDownload(),
                BreakingDownload.class.getMethod("send", HttpServletRequest.class, HttpServletResponse.class));
        String download = PATH + "?fault=" + fault + "&bytes=";

        HttpResponse<String> early = desk.as("ann").download(download + 10);

        assertThat(early.statusCode()).isEqualTo(status);
        assertThat(early.headers().firstValue("Content-Disposition")).isEmpty();
        assertThat(early.body()).contains(atDesk ? "</html>" : "\"code\"");
        assertThatExceptionOfType(UncheckedIOException.class)
                .isThrownBy(() -> desk.as("ann").download(download + 100_000));
    }
}
