package dev.refundfence.app.reference;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.nodeTypes.NodeWithJavadoc;
import com.github.javaparser.javadoc.JavadocBlockTag;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns Javadoc into the text of a page. A path under {@code docs} becomes a link. Javadoc that is missing throws,
 * so that nothing is listed without its meaning.
 */
final class Markdown {

    static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(.+?)}}");

    private static final Pattern CODE = Pattern.compile("\\{@code ((?:[^{}]|\\{[^{}]*})*)}");
    private static final Pattern PAGE = Pattern.compile("docs/([a-z-]+)/([a-z-]+)\\.md");

    private Markdown() {}

    /** The fixed text of a page, with placeholders. */
    static String template(String page) {
        return Sources.read(Sources.HOME.resolve("src/test/resources/reference/" + page + ".txt"));
    }

    static String fill(String page, UnaryOperator<String> part) {
        return replace(template(page), PLACEHOLDER, part);
    }

    static <N extends Node & NodeWithJavadoc<?>> String description(N node) {
        return node.getJavadoc()
                .map(javadoc -> javadoc.getDescription().toText())
                .filter(text -> !text.isBlank())
                .map(Markdown::sentences)
                .orElseThrow(() -> missing("Javadoc", node));
    }

    static <N extends Node & NodeWithJavadoc<?>> String param(N node, String name) {
        return tag(node, JavadocBlockTag.Type.PARAM, name).orElseThrow(() -> missing("@param " + name, node));
    }

    static String table(List<String> rows, String... heads) {
        return row(heads) + "\n|" + "---|".repeat(heads.length) + "\n" + String.join("\n", rows);
    }

    static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    static String code(String text) {
        return "`" + text + "`";
    }

    /** A Java name in lower case, with this separator between its words. */
    static String words(String name, String separator) {
        return name.replaceAll("(?<=[a-z0-9])(?=[A-Z])", separator).toLowerCase(Locale.ROOT);
    }

    private static Optional<String> tag(NodeWithJavadoc<?> node, JavadocBlockTag.Type type, String name) {
        return node.getJavadoc().stream()
                .flatMap(javadoc -> javadoc.getBlockTags().stream())
                .filter(tag -> tag.getType() == type && tag.getName().orElse("").equals(name))
                .map(tag -> tag.getContent().toText())
                .filter(text -> !text.isBlank())
                .map(Markdown::sentences)
                .findFirst();
    }

    private static String sentences(String javadoc) {
        String text = replace(javadoc.strip().replaceAll("\\s+", " "), CODE, Markdown::code);
        text = PAGE.matcher(text)
                .replaceAll(page -> "[%s](%s%s.md)"
                        .formatted(
                                page.group(2).replace('-', ' '),
                                page.group(1).equals("reference") ? "" : "../" + page.group(1) + "/",
                                page.group(2)));
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }

    private static String replace(String text, Pattern pattern, UnaryOperator<String> firstGroup) {
        return pattern.matcher(text).replaceAll(found -> Matcher.quoteReplacement(firstGroup.apply(found.group(1))));
    }

    private static IllegalStateException missing(String what, Node node) {
        return new IllegalStateException("the reference pages need %s in %s, at %s"
                .formatted(
                        what,
                        node.findCompilationUnit().orElseThrow().getType(0).getName(),
                        node.getBegin().orElseThrow()));
    }
}
