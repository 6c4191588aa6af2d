package dev.refundfence.app.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.javaparser.ast.CompilationUnit;
import dev.refundfence.app.settings.RefundsProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The pages of settings and errors say what the code says. Their fixed text is in the test resources. */
class ReferencePagesTest {

    private static final String REWRITE =
            "./refunds test -pl src -am -Dtest=ReferencePagesTest -Drefunds.rewrite-docs=true";

    @Test
    void settings_documentation_matches_code() throws IOException {
        compare("settings", SettingsPage.text());
    }

    @Test
    void error_documentation_matches_code() throws IOException {
        compare("errors", ErrorsPage.text());
    }

    @Test
    void error_documentation_lists_every_api_error_code() {
        assertThat(names(Sources.containing("implements ProblemCode")))
                .filteredOn(name -> !name.equals("DeskProblem"))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(Markdown.template("errors")).containsPattern("[{ ]" + name + "\\b"));
    }

    @Test
    @Tag("slow")
    void settings_documentation_lists_every_environment_variable() {
        Pattern read = Pattern.compile("(?:getenv|get|getOrDefault|required)\\(\"(REFUNDS_\\w+)\"");

        assertThat(Sources.containing("\"REFUNDS_")
                        .flatMap(unit -> read.matcher(unit.toString()).results())
                        .map(variable -> variable.group(1)))
                .isNotEmpty()
                .allSatisfy(variable -> assertThat(SettingsPage.text()).contains(Markdown.code(variable)));
    }

    @Test
    void environment_variable_examples_in_documentation_work() {
        Map<String, Object> variables = Pattern.compile("\\| `(REFUNDS_\\w+)=([^`]+)` \\|")
                .matcher(Markdown.template("settings"))
                .results()
                .collect(Collectors.toMap(example -> example.group(1), example -> example.group(2)));
        var source = new SystemEnvironmentPropertySource("systemEnvironment", variables);

        RefundsProperties settings =
                new Binder(ConfigurationPropertySources.from(source)).bindOrCreate("refunds", RefundsProperties.class);

        assertThat(settings.db().requestTimeout()).isEqualTo(Duration.ofSeconds(10));
        assertThat(settings.callers().values()).singleElement().satisfies(shop -> {
            assertThat(shop.secrets()).hasSize(1);
            assertThat(shop.limits()).containsEntry("EUR", 500_000L);
        });
        assertThat(settings.operators()).extracting("name").containsExactly("ana");
        assertThat(settings.providers().values())
                .singleElement()
                .satisfies(
                        stripe -> assertThat(stripe.settings().get("api-key")).startsWith("sk_"));
    }

    private static List<String> names(Stream<CompilationUnit> files) {
        return files.map(unit -> unit.getType(0).getNameAsString()).toList();
    }

    private static void compare(String name, String text) throws IOException {
        Path page = Sources.HOME.resolve("docs/reference/" + name + ".md");
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            Files.writeString(page, text);
        }

        assertThat(Files.readString(page))
                .as("%s.md is not what the code says; write it anew: %s", name, REWRITE)
                .isEqualTo(text);
    }
}
