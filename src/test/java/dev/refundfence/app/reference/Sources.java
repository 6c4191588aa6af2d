package dev.refundfence.app.reference;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import dev.refundfence.services.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The product's sources with their Javadoc, which compiled classes lack. */
final class Sources {

    static final Path HOME = Folders.home();

    private static final List<Path> FILES = Stream.of(
                    "", "activities/", "engine/", "libs/http/", "ledger/", "clients/spring-boot-starter/")
            .flatMap(module -> filesIn(HOME.resolve(module + "src/main/java")).stream())
            .toList();
    private static final Map<Path, CompilationUnit> PARSED = new ConcurrentHashMap<>();

    private Sources() {}

    /** The files that contain this text, in a fixed order. */
    static Stream<CompilationUnit> containing(String text) {
        return FILES.stream().filter(file -> read(file).contains(text)).map(Sources::parse);
    }

    /** The type of a name such as {@code Outer} or {@code Outer.Inner}; empty if it is none of ours. */
    static Optional<TypeDeclaration<?>> type(String name) {
        String file = name.replaceFirst("\\..*", ".java");
        return FILES.stream()
                .filter(path -> path.endsWith(file) || path.endsWith(file + ".java"))
                .flatMap(path -> declared(parse(path), name).stream())
                .findFirst();
    }

    /** The type that a name means in the file of {@code user}. */
    static Optional<TypeDeclaration<?>> type(String name, Node user) {
        CompilationUnit unit = user.findCompilationUnit().orElseThrow();
        String imported = unit.getImports().stream()
                .map(line -> line.getNameAsString().replaceFirst("^([a-z]\\w*\\.)+", ""))
                .filter(nested -> nested.endsWith("." + name))
                .findFirst()
                .orElse(name);
        return declared(unit, name).or(() -> type(imported));
    }

    /** The string literals of an annotation. */
    static List<String> strings(AnnotationExpr annotation) {
        return annotation.findAll(StringLiteralExpr.class).stream()
                .map(StringLiteralExpr::asString)
                .toList();
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<TypeDeclaration<?>> declared(CompilationUnit unit, String name) {
        for (Node node : unit.findAll(Node.class)) {
            if (node instanceof TypeDeclaration<?> type
                    && type.getFullyQualifiedName().orElse("").endsWith("." + name)) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }

    private static CompilationUnit parse(Path file) {
        var java25 = new ParserConfiguration().setLanguageLevel(ParserConfiguration.LanguageLevel.JAVA_25);
        return PARSED.computeIfAbsent(file, any -> {
            var parsed = new JavaParser(java25).parse(read(file));
            if (!parsed.isSuccessful()) {
                throw new IllegalStateException(file + ": " + parsed.getProblems());
            }
            return parsed.getResult().orElseThrow();
        });
    }

    private static List<Path> filesIn(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
