package dev.refundfence.app.reference;

import com.github.javaparser.ast.body.EnumConstantDeclaration;
import com.github.javaparser.ast.body.EnumDeclaration;
import com.github.javaparser.ast.expr.IntegerLiteralExpr;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Every problem code. The first sentence of a constant's Javadoc is its meaning, and the rest says what to do. */
final class ErrorsPage {

    private ErrorsPage() {}

    static String text() {
        return Markdown.fill("errors", ErrorsPage::section);
    }

    private static String section(String enums) {
        List<String> rows = Stream.of(enums.split(" "))
                .flatMap(name -> Sources.type(name).orElseThrow().asEnumDeclaration().getEntries().stream())
                .sorted(Comparator.comparing(ErrorsPage::status))
                .map(ErrorsPage::row)
                .toList();
        return Markdown.table(rows, "status", "code", "meaning", "what to do");
    }

    private static String row(EnumConstantDeclaration constant) {
        String code = constant.getNameAsString().toLowerCase(Locale.ROOT);
        String text = Markdown.description(constant);
        int end = text.indexOf(". ") + 1;
        if (end == 0) {
            throw new IllegalStateException("the Javadoc of " + code + " needs a second sentence: what to do");
        }
        return Markdown.row(status(constant), Markdown.code(code), text.substring(0, end), text.substring(end + 1));
    }

    /** The constant's first argument, or what the method of an enum with one status returns. */
    private static String status(EnumConstantDeclaration constant) {
        return constant.findFirst(IntegerLiteralExpr.class)
                .or(() -> ((EnumDeclaration) constant.getParentNode().orElseThrow())
                        .getMethodsByName("status")
                        .getFirst()
                        .findFirst(IntegerLiteralExpr.class))
                .orElseThrow()
                .getValue();
    }
}
