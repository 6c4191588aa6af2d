package dev.refundfence.engine.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the code that writes a refund's row with the list in {@code docs/reference/sql.md}. */
class RowWritersTest {

    private static final Path HOME = Folders.home();
    private static final Pattern STATEMENT =
            Pattern.compile("(update|insertInto|mergeInto|deleteFrom|delete|truncate)\\s*\\(\\s*REFUND_JOBS\\b"
                    + "|(?i:\\b(update|insert\\s+into|replace\\s+into|delete\\s+from)\\s+refund_jobs\\b)");

    private static final Pattern METHOD = Pattern.compile(
            "(?m)^ {4,8}(?!return |throw |else |new )[\\w<>?@.,\\[\\] ]*\\b\\w+>* (\\w+)\\([^;{]*?\\{$");

    @Test
    void every_statement_that_writes_a_refunds_row_is_in_the_documented_list_and_there_is_no_other()
            throws IOException {
        assertThat(found(STATEMENT)).isEqualTo(documented("## Who writes a refund's row"));
    }

    /** Class and method of each place in all modules' main code. */
    private static SortedSet<String> found(Pattern what) throws IOException {
        SortedSet<String> places = new TreeSet<>();
        for (Path file : mainCode()) {
            String text = Files.readString(file);
            Matcher at = what.matcher(text);
            while (at.find()) {
                String type = file.getFileName().toString().replace(".java", "");
                places.add(type + "." + methodAround(text, at.start()));
            }
        }
        return places;
    }

    // Each module's sources by their fixed place: a walk over everything would meet folders that other tests are
    // deleting.
    private static List<Path> mainCode() throws IOException {
        List<Path> files = new ArrayList<>();
        List<String> modules = Pattern.compile("<module>(.+?)</module>")
                .matcher(Files.readString(HOME.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .toList();
        for (String module : modules) {
            Path main = HOME.resolve(module.equals("src") ? "src/main" : module + "/src/main");
            // The simulator's module has only tests.
            if (!Files.exists(main)) {
                continue;
            }
            try (Stream<Path> all = Files.walk(main)) {
                all.filter(file -> file.toString().endsWith(".java"))
                        // The benchmark's other contenders have tables of their own.
                        .filter(file -> !file.getParent().endsWith("benchmark"))
                        .forEach(files::add);
            }
        }
        return files;
    }

    private static String methodAround(String text, int position) {
        Matcher method = METHOD.matcher(text.substring(0, position));
        String name = "?";
        while (method.find()) {
            name = method.group(1);
        }
        return name;
    }

    /** The first column of the table under that heading. */
    private static SortedSet<String> documented(String heading) throws IOException {
        List<String> lines = Files.readAllLines(HOME.resolve("docs/reference/sql.md"));
        return lines.stream()
                .skip(lines.indexOf(heading) + 1L)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.substring(3, line.indexOf('`', 3)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
