package dev.refundfence.names;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.tools.ToolProvider;

/**
 * The constants of a version's enums, in lower case, by the name of the enum. The OpenAPI documents describe most states and reasons as
 * plain strings, so their values are read from the source code.
 *
 * @param sent the enums that implement {@code LowerCaseEnum}, whose words are stored or sent
 */
record EnumWords(Map<String, Set<String>> words, Set<String> sent) {

    static EnumWords parse(List<Path> sources) throws IOException {
        var enums = new EnumWords(new HashMap<>(), new HashSet<>());
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
            var task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                enums.add("", unit.getTypeDecls());
            }
        }
        return enums;
    }

    private void add(String outer, List<? extends Tree> members) {
        for (Tree member : members) {
            if (member instanceof ClassTree type) {
                String name = outer + type.getSimpleName();
                if (type.getKind() == Tree.Kind.ENUM) {
                    words.computeIfAbsent(name, _ -> new HashSet<>()).addAll(constants(type));
                    if (type.getImplementsClause().toString().contains("LowerCaseEnum")) {
                        sent.add(name);
                    }
                }
                add(name + ".", type.getMembers());
            }
        }
    }

    /** The parser represents an enum constant as a field that instantiates its own enum. */
    private static List<String> constants(ClassTree type) {
        return type.getMembers().stream()
                .filter(member -> member instanceof VariableTree field
                        && field.getInitializer() instanceof NewClassTree created
                        && type.getSimpleName()
                                .contentEquals(created.getIdentifier().toString()))
                .map(field -> ((VariableTree) field).getName().toString().toLowerCase(Locale.ROOT))
                .toList();
    }

    /**
     * The labels of the documented words that {@code current} lacks. An enum that is neither stored nor sent counts only if all its words
     * are documented, as those of a setting are. An enum may be renamed if it keeps those words.
     */
    Set<String> missingFrom(EnumWords current, Set<String> documented) {
        Set<String> missing = new TreeSet<>();
        words.forEach((name, all) -> {
            List<String> promised = all.stream().filter(documented::contains).toList();
            boolean isRenamed = !current.words.containsKey(name)
                    && current.words.entrySet().stream()
                            .anyMatch(other -> !words.containsKey(other.getKey())
                                    && other.getValue().containsAll(promised));
            if (!isRenamed && (sent.contains(name) || promised.size() == all.size())) {
                promised.stream()
                        .filter(word ->
                                !current.words.getOrDefault(name, Set.of()).contains(word))
                        .forEach(word -> missing.add(name + "." + word));
            }
        });
        return missing;
    }
}
