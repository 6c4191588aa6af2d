package dev.refundfence.app.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Guide;
import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Links lead somewhere, and the examples of starting a refund are code that runs. */
class DocumentationTest {
    private static final Path HOME = Folders.home();
    private static final Path DOCS = HOME.resolve("docs");

    private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s]*)(?:#([^)]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern PAGE_IN_COMMENT = Pattern.compile("\\bdocs/[a-z/-]+\\.md\\b");
    private static final Set<String> GENERATED_FOLDERS = Set.of("target", ".cache", ".git", "node_modules");

    private static List<Path> pagesIn(Path folder) {
        return filesIn(folder).filter(file -> file.toString().endsWith(".md")).toList();
    }

    private static Stream<Path> filesIn(Path folder) {
        return Stream.of(folder.toFile().list())
                .filter(name -> !GENERATED_FOLDERS.contains(name))
                .map(folder::resolve)
                .flatMap(path -> Files.isDirectory(path) ? filesIn(path) : Stream.of(path));
    }

    @Test
    void pages_mentioned_in_comments_exist() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path file : filesIn(HOME)
                .filter(file -> file.toString().matches(".*\\.(java|sql|yml|xml)"))
                // These released files cannot change, and name the pages of their own release.
                .filter(file -> !file.getParent().endsWith("db/upgrade"))
                .toList()) {
            Matcher page = PAGE_IN_COMMENT.matcher(Files.readString(file));
            while (page.find()) {
                if (!Files.exists(HOME.resolve(page.group()))) {
                    dead.add(HOME.relativize(file) + " -> " + page.group());
                }
            }
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void links_point_to_existing_files_and_headings() throws IOException {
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
    void documentation_index_links_to_every_page() throws IOException {
        Path index = DOCS.resolve("README.md");
        String links = Files.readString(index);

        assertThat(pagesIn(DOCS))
                .filteredOn(page -> !links.contains("(" + DOCS.relativize(page) + ")"))
                .containsExactly(index);
    }

    @ParameterizedTest
    @CsvSource({
        "start-a-workflow, RefundStep.activities, java/src/main/java/ReturnsWorker.java",
        "start-a-workflow, RefundStep.run, java/src/main/java/ReturnWorkflowImpl.java",
        "start-a-workflow, signalWithStart, java/src/main/java/BankReturns.java",
        "start-a-workflow, TemporalRefundClient, java/src/main/java/StartRefund.java",
        "start-a-workflow, execute_workflow, python/start_workflow.py",
        "test-your-service, TestWorkflowEnvironment, java/src/test/java/ReturnWorkflowTest.java"
    })
    void guide_examples_match_tested_code(String page, String call, String example) throws IOException {
        assertThat(HOME.resolve("examples/" + example)).content().containsIgnoringWhitespaces(Guide.block(page, call));
    }

    @ParameterizedTest
    @CsvSource({"class Shop, Shop.java", "class Returns implements, Returns.java", "class ReturnsTest, ReturnsTest.java"
    })
    void code_in_spring_guide_matches_tested_example_application(String text, String file) throws IOException {
        assertThat(HOME.resolve("clients/spring-boot-starter-test/src/test/java/com/example/shop/" + file))
                .content()
                .isEqualToIgnoringWhitespace(Guide.block("spring-boot", text));
    }

    @Test
    void readme_and_workflow_guide_show_same_request() throws IOException {
        String commands = Guide.block("start-a-workflow", "execute-update-with-start");

        assertThat(HOME.resolve("README.md"))
                .content()
                .contains(commands.lines().findFirst().orElseThrow(), "--update-name accept");
    }
}
