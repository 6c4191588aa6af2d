package dev.refundfence.app.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.conventions.JavaFiles.Method;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Conventions that the compiler cannot check: lengths and words. */
class TidyTest {

    private static final Path HOME = Path.of(System.getProperty("refunds.home"));
    private static final int MAX_FILE_LINES = 400;
    private static final int MAX_METHOD_LINES = 60;
    private static final int MAX_PARAMETERS = 6;

    // A record's factory mirrors its constructor, and a parameterized test mirrors its table.
    private static final Pattern AS_MANY_AS_IT_NEEDS =
            Pattern.compile("RefundOrder\\.java:\\d+ of|\\w+Test\\.java:\\d+ .*");
    private static final Pattern BANNED_NAME =
            Pattern.compile(".*(Manager|Util|Utils|Helper|Handler|Data|Info)\\.java$");
    private static final Pattern NAMES_PAGES = Pattern.compile(".*\\.(java|sql|yml|xml)$");
    private static final Pattern PAGE = Pattern.compile("\\bdocs/[a-z/-]+\\.md\\b");

    // Private terms that were replaced by the field's standard ones. Stored values keep them, in code font.
    private static final Pattern RETIRED_WORD = Pattern.compile(
            "\\b(bounc(e|es|ed|ing)|receipts?|doors?|tellers?|weigh(s|ed|ing)?|mischiefs?|mend(s|ed|ing)?)\\b",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern CODE_FONT = Pattern.compile("(?s:```.*?```)|`[^`]*`|\\{@code[^}]*}");
    static final Pattern GENERATED_PART =
            Pattern.compile("\\A# [^\n]*\n\n(Generated|Written by) .*|<!-- generated .*?: end -->", Pattern.DOTALL);
    private static final Set<String> HISTORY_PAGES = Set.of("decisions.md", "CHANGELOG.md");

    // Literals are matched too, so that a "//" or "/**" inside one does not start a comment.
    private static final Pattern COMMENT_OR_TYPE = Pattern.compile(
            "\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)'"
                    + "|(?<comment>/\\*.*?\\*/|//[^\n]*)|\\b(?:class|record|interface|enum) (?<type>[A-Z]\\w*)",
            Pattern.DOTALL);
    private static final Pattern PACKAGE_COMMENT = Pattern.compile("^/\\*\\*(.*?)\\*/", Pattern.DOTALL);

    @Test
    void no_java_file_is_longer_than_400_lines() throws IOException {
        List<String> tooLong = new ArrayList<>();
        for (Path file : javaFiles(any -> true)) {
            int lines = Files.readAllLines(file).size();
            if (lines > MAX_FILE_LINES) {
                tooLong.add(HOME.relativize(file) + ": " + lines);
            }
        }
        assertThat(tooLong).as("split these by what their parts are for").isEmpty();
    }

    @Test
    void no_method_is_longer_than_60_lines_or_takes_more_than_6_parameters() throws IOException {
        List<Method> methods = JavaFiles.methods(javaFiles(any -> true));

        assertThat(methods).hasSizeGreaterThan(100);
        assertThat(methods)
                .filteredOn(method -> method.lines() > MAX_METHOD_LINES)
                .as("too long")
                .isEmpty();
        assertThat(methods)
                .filteredOn(method -> method.parameters() > MAX_PARAMETERS)
                .filteredOn(
                        method -> !AS_MANY_AS_IT_NEEDS.matcher(method.where()).matches())
                .as("group more than six parameters into a record")
                .isEmpty();
    }

    @Test
    void no_file_has_a_vague_name() {
        assertThat(javaFiles(file -> BANNED_NAME.matcher(file.toString()).matches()))
                .isEmpty();
    }

    @Test
    void tests_do_not_sleep_and_nothing_is_left_for_later() throws IOException {
        List<String> found = new ArrayList<>();
        Pattern sleep = Pattern.compile("Thread\\.sleep|@Disabled");
        Pattern later = Pattern.compile("\\b(TO" + "DO|FIX" + "ME)\\b");
        for (Path file : javaFiles(any -> true)) {
            String text = Files.readString(file);
            if (later.matcher(text).find()
                    || (file.toString().contains("/test/")
                            && sleep.matcher(text).find())) {
                found.add(HOME.relativize(file).toString());
            }
        }
        found.remove("src/test/java/dev/refundfence/app/conventions/TidyTest.java");
        assertThat(found).isEmpty();
    }

    @Test
    void every_page_that_a_comment_names_is_there() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path file : files(any -> NAMES_PAGES.matcher(any.toString()).matches())) {
            Matcher page = PAGE.matcher(Files.readString(file));
            while (page.find()) {
                if (!Files.exists(HOME.resolve(page.group()))) {
                    dead.add(HOME.relativize(file) + " -> " + page.group());
                }
            }
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void no_package_is_split_across_modules() {
        Map<Path, Set<Path>> modules = new TreeMap<>();
        for (Path file : mainJavaFiles()) {
            Path ours = HOME.relativize(file);
            int main = ours.toString().indexOf("main/java/");
            Path type = Path.of(ours.toString().substring(main));
            modules.computeIfAbsent(type.getParent(), any -> new TreeSet<>())
                    .add(Path.of(ours.toString().substring(0, main)));
        }
        assertThat(modules)
                .hasSizeGreaterThan(10)
                .allSatisfy((name, in) -> assertThat(in).hasSize(1));
    }

    @Test
    void every_main_package_is_described_in_one_sentence() throws IOException {
        List<Path> folders =
                mainJavaFiles().stream().map(Path::getParent).distinct().toList();
        List<Path> undescribed = new ArrayList<>();
        for (Path folder : folders) {
            if (!isOneSentence(packageComment(folder))) {
                undescribed.add(HOME.relativize(folder));
            }
        }
        assertThat(folders).hasSizeGreaterThan(10);
        assertThat(undescribed).as("add a package-info.java with one sentence").isEmpty();
    }

    @Test
    void comments_and_type_names_use_no_retired_word() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : mainJavaFiles()) {
            found.addAll(retiredWords(file, commentsAndTypeNames(Files.readString(file))));
        }
        assertThat(found).isEmpty();
    }

    @Test
    void handwritten_pages_use_no_retired_word() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path page : files(file -> file.toString().endsWith(".md"))) {
            if (!HISTORY_PAGES.contains(page.getFileName().toString())) {
                found.addAll(retiredWords(
                        page, GENERATED_PART.matcher(Files.readString(page)).replaceAll("")));
            }
        }
        assertThat(found).isEmpty();
    }

    @Test
    void retired_words_are_found_in_comments_and_type_names_but_not_in_code_font_or_literals() {
        String source = """
                /** A bounce, stored as {@code receipt}. */
                class FrontDoor { String path = "/** teller */"; } // Weighs the weight.
                """;

        assertThat(retiredWords(HOME.resolve("A.java"), commentsAndTypeNames(source)))
                .containsExactly("A.java: bounce", "A.java: Door", "A.java: Weighs");
    }

    private static String packageComment(Path folder) throws IOException {
        Path file = folder.resolve("package-info.java");
        Matcher comment = PACKAGE_COMMENT.matcher(Files.exists(file) ? Files.readString(file) : "");
        return comment.find() ? comment.group(1).replaceAll("[\\s*]+", " ").strip() : "";
    }

    private static boolean isOneSentence(String text) {
        return text.endsWith(".") && !text.contains(". ");
    }

    /** Type names are split into their words. */
    private static String commentsAndTypeNames(String source) {
        StringJoiner text = new StringJoiner("\n");
        Matcher token = COMMENT_OR_TYPE.matcher(source);
        while (token.find()) {
            if (token.group("comment") != null) {
                text.add(token.group("comment"));
            } else if (token.group("type") != null) {
                text.add(token.group("type").replaceAll("(?=[A-Z])", " "));
            }
        }
        return text.toString();
    }

    private static List<String> retiredWords(Path file, String text) {
        return RETIRED_WORD
                .matcher(CODE_FONT.matcher(text).replaceAll(" "))
                .results()
                .map(word -> HOME.relativize(file) + ": " + word.group())
                .distinct()
                .toList();
    }

    private static List<Path> mainJavaFiles() {
        return javaFiles(file -> HOME.relativize(file).toString().contains("/main/java/"));
    }

    private static List<Path> javaFiles(Predicate<Path> which) {
        return files(which.and(file -> file.toString().endsWith(".java")));
    }

    static List<Path> files(Predicate<Path> which) {
        return filesIn(HOME).filter(which).sorted().toList();
    }

    /** Skips generated folders, because other tests delete files there concurrently. */
    private static Stream<Path> filesIn(Path folder) {
        return Stream.of(folder.toFile().list())
                .filter(name ->
                        !Set.of("target", ".cache", ".git", "node_modules").contains(name))
                .map(folder::resolve)
                .flatMap(path -> Files.isDirectory(path) ? filesIn(path) : Stream.of(path));
    }
}
