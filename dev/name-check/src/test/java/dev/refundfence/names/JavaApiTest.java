package dev.refundfence.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaApiTest {

    private static final String CLIENT = """
            package dev.refundfence.client;
            public interface Client {
                void cancel(String key);
                java.util.List<String> keys();
                default void tag(java.util.Set<String> tags) {}
                dev.refundfence.refund.Types.Exposed state();
            }
            """;

    private static final String CORE = """
            package dev.refundfence.refund;
            public class Types {
                public enum Exposed { PAID }
                public enum Internal { CLAIMED }
            }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cancel(String | cancel(CharSequence        | Client.cancel(CharSequence) Client.cancel(String)
            List<String>  | List<Long>                 | Client.keys()
            Set<String>   | Set<Long>                  | Client.tag(Set)
            void cancel   | void added(); void cancel  | Client.added()
            void cancel   | default void added() {} void cancel | ''
            PAID          | SETTLED                    | Types.Exposed.PAID
            CLAIMED       | TAKEN                      | ''
            """)
    void only_changes_that_break_users_are_reported(String before, String after, String labels, @TempDir Path folder)
            throws IOException {
        Path old = jar(folder.resolve("old"), CLIENT, CORE);
        Path current = jar(folder.resolve("new"), CLIENT.replace(before, after), CORE.replace(before, after));

        assertThat(String.join(" ", JavaApi.broken(old, current))).isEqualTo(labels);
    }

    private static Path jar(Path folder, String client, String core) throws IOException {
        Files.createDirectories(folder);
        Path jar = folder.resolve("api.jar");
        run(
                "javac",
                "-proc:none",
                "-d",
                folder.toString(),
                Files.writeString(folder.resolve("Client.java"), client).toString(),
                Files.writeString(folder.resolve("Types.java"), core).toString());
        run("jar", "--create", "--file", jar.toString(), "-C", folder.toString(), "dev");
        return jar;
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
