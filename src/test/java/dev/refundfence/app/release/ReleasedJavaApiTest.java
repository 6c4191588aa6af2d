package dev.refundfence.app.release;

import static dev.refundfence.app.release.Records.HOME;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Code that was compiled against a released artifact must work with every later one. */
class ReleasedJavaApiTest {
    private static final String RECORD = "java-api.txt";

    @Test
    void the_published_modules_keep_the_api_of_every_release() throws IOException {
        List<Path> classes = new ArrayList<>();
        for (Path pom : publishedPoms()) {
            classes.addAll(Records.files(pom.resolveSibling("target/classes"), ".class"));
        }
        Set<String> today = JavaApi.of(classes);
        Records.recordIfAsked(RECORD, String.join("\n", today) + "\n");

        assertThat(Records.read(RECORD)).isNotEmpty();
        Records.read(RECORD).forEach((version, record) -> {
            Set<String> released = Set.copyOf(record.lines().toList());
            assertThat(released).hasSizeGreaterThan(100);
            assertThat(JavaApi.lost(released, today))
                    .as("changed or removed since %s", version)
                    .isEmpty();
            // Only we implement the interfaces of the workflows and their activities.
            assertThat(JavaApi.demanded(released, today))
                    .filteredOn(fact -> !fact.startsWith("dev.refundfence.workflow."))
                    .as("implementations for %s lack these; make them default methods", version)
                    .isEmpty();
        });
    }

    @Test
    void a_published_module_needs_only_published_modules() throws IOException {
        List<String> published = new ArrayList<>();
        List<String> needed = new ArrayList<>();
        for (Path pom : publishedPoms()) {
            String text = Files.readString(pom);
            published.addAll(find("(?s)</parent>.*?<artifactId>(.*?)<", text));
            for (String dependency : find("(?s)<dependency>(.*?)</dependency>", text)) {
                if (dependency.contains(">dev.refundfence<") && !dependency.contains("<scope>test<")) {
                    needed.addAll(find("<artifactId>(.*?)<", dependency));
                }
            }
        }
        assertThat(needed).isNotEmpty().isSubsetOf(published);
    }

    @Test
    @Tag("slow")
    void additions_and_hidden_changes_pass_but_a_change_and_a_new_abstract_method_do_not(@TempDir Path folder)
            throws IOException {
        Set<String> released = api(folder.resolve("1"), "interface A<T extends Number> { int a(); }");
        Set<String> added = api(
                folder.resolve("2"),
                "interface A<T extends Number> extends Cloneable { int a(); default void b() {} }");
        Set<String> changed = api(folder.resolve("3"), "interface A<T extends Number> { long a(); }");

        assertThat(JavaApi.lost(released, added)).isEmpty();
        assertThat(JavaApi.demanded(released, added)).isEmpty();
        assertThat(JavaApi.lost(added, released))
                .containsExactly("A: is a java.lang.Cloneable", "A: public default void b();");
        assertThat(JavaApi.lost(released, changed)).containsExactly("A: public abstract int a();");
        assertThat(JavaApi.demanded(released, changed)).containsExactly("A: public abstract long a();");
        assertThat(api(folder.resolve("4"), "class A { private A() {} void a() {} } class B { public class C {} }"))
                .containsExactly("A: public class");
    }

    private static Set<String> api(Path folder, String type) throws IOException {
        Path source = Files.writeString(Files.createDirectories(folder).resolve("A.java"), "public " + type);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", "" + folder, "" + source))
                .isZero();
        return JavaApi.of(Records.files(folder, ".class"));
    }

    private static List<Path> publishedPoms() throws IOException {
        List<Path> poms = new ArrayList<>();
        for (String module : find("<module>(.*?)<", Files.readString(HOME.resolve("pom.xml")))) {
            Path pom = HOME.resolve(module).resolve("pom.xml");
            if (Files.readString(pom).contains("<internal>false</internal>")) {
                poms.add(pom);
            }
        }
        return poms;
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
