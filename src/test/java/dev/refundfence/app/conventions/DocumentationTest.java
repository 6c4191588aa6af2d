package dev.refundfence.app.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The documentation stays short, and a reader can find their way in it. */
class DocumentationTest {
    private static final Path HOME = Path.of(System.getProperty("refunds.home"));
    private static final Path DOCS = HOME.resolve("docs");
    private static final int MAX_GLOSSARY_ENTRIES = 25;
    private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s]*)(?:#([^)]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    private static List<Path> pagesIn(Path folder) {
        return TidyTest.files(file -> file.startsWith(folder) && file.toString().endsWith(".md"));
    }

    @Test
    void every_link_leads_to_a_file_and_to_a_heading_in_it() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pagesIn(HOME)) {
            Matcher link = LINK.matcher(Files.readString(page));
            while (link.find()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                if (!link.group(1).contains("://")
                        && !(Files.exists(target)
                                && (link.group(2) == null || anchors(target).contains(link.group(2))))) {
                    dead.add(HOME.relativize(page) + " -> " + link.group());
                }
            }
        }
        assertThat(dead).isEmpty();
    }

    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(Files.readString(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\d_ -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    @Test
    void the_index_names_every_page() throws IOException {
        Path index = DOCS.resolve("README.md");
        String links = Files.readString(index);

        assertThat(pagesIn(DOCS))
                .filteredOn(page -> !links.contains("(" + DOCS.relativize(page) + ")"))
                .containsExactly(index);
    }

    @Test
    void handwritten_pages_have_at_most_35000_words() throws IOException {
        int words = 0;
        for (Path page : pagesIn(DOCS)) {
            words += words(
                    TidyTest.GENERATED_PART.matcher(Files.readString(page)).replaceAll(""));
        }
        assertThat(words).isBetween(10_000, 35_000);
    }

    @Test
    void the_readme_fits_on_three_screens() throws IOException {
        assertThat(words(Files.readString(HOME.resolve("README.md")))).isLessThan(800);
    }

    private static int words(String text) {
        return (int) Pattern.compile("\\S+").matcher(text).results().count();
    }

    @Test
    void java_in_the_readme_is_printed_from_sources_that_the_tests_run() throws IOException {
        Matcher block = JAVA.matcher(Files.readString(HOME.resolve("README.md")));
        String example =
                Files.readString(HOME.resolve("examples/order-service/src/main/java/com/example/shop/Returns.java"));
        List<String> blocks = block.results().map(found -> found.group(1)).toList();
        assertThat(blocks).isNotEmpty().allSatisfy(code -> assertThat(example).contains(code));
    }

    @Test
    void the_glossary_has_at_most_25_entries() throws IOException {
        assertThat(Files.readAllLines(HOME.resolve("docs/reference/glossary.md")))
                .filteredOn(line -> line.startsWith("| **"))
                .hasSizeBetween(1, MAX_GLOSSARY_ENTRIES);
    }
}
