package dev.refundfence.names;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A checkout of one version, and where in it each kind of name is found. */
record SourceTree(Path root) {

    /** For each page, the headings of the columns that hold names, and how the labels of those names start. */
    private static final Map<String, Map<String, String>> TABLES = Map.of(
            "errors.md", Map.of("code", ""),
            "settings.md",
                    Map.of(
                            "key",
                            "",
                            "variable",
                            "",
                            "variable or key",
                            "",
                            "type",
                            "provider ",
                            "required keys",
                            "provider %s ",
                            "optional keys",
                            "provider %s "),
            "metrics.md", Map.of("Metric", ""),
            "workflow.md",
                    Map.of(
                            "Value",
                            "workflow ",
                            "Field",
                            "workflow ",
                            "`state`",
                            "workflow state ",
                            "Type",
                            "workflow error ",
                            "Message",
                            "workflow message "),
            "refund-files.md",
                    Map.of(
                            "Option",
                            "file option ",
                            "Column",
                            "file column ",
                            "Status",
                            "line status ",
                            "Warning",
                            "line warning ",
                            "Code",
                            "line error "),
            "ledger.md", Map.of("request", "ledger ", "body or result", "ledger ", "status", "ledger status "));

    private static final List<String> MODULES_WITH_ENUMS =
            List.of("", "engine", "ledger", "libs/core", "providers/api", "workflows");

    private static final Pattern ALERT = Pattern.compile("(?m)^ *- alert: (\\w+)");
    private static final Pattern GAUGE = Pattern.compile("\"(refund\\.outbox\\.[a-z.]+)\"");
    private static final Pattern QUOTED = Pattern.compile("(?:`|<code>|&quot;|\")([\\w ,]+)(?=`|</code>|&quot;|\")");

    Names names() throws IOException {
        var names = new Names();
        OpenApiNames.collect(read("docs/reference/openapi.json"), "", names);
        OpenApiNames.collect(read("docs/reference/operator-openapi.json"), "operator ", names);
        for (var page : TABLES.entrySet()) {
            PageNames.collectTables(page.getKey(), read("docs/reference/" + page.getKey()), page.getValue(), names);
        }
        PageNames.collectCommands(read("docs/reference/commands.md") + read("refunds"), names);
        PageNames.collectLauncherCommands(read("refunds"), names);
        PageNames.groups(ALERT, read("deploy/prometheus/alerts.yml"))
                .forEach(alert -> names.add(List.of("alerts"), alert, alert));
        for (Path source : files("clients/spring-boot-starter/src/main", ".java")) {
            PageNames.groups(GAUGE, Files.readString(source))
                    .forEach(gauge -> names.add(List.of("starter"), gauge, gauge));
        }
        return names;
    }

    EnumWords enums() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : MODULES_WITH_ENUMS) {
            for (Path source : files(Path.of(module, "src/main").toString(), ".java")) {
                if (Files.readString(source).contains("enum ")) {
                    sources.add(source);
                }
            }
        }
        return EnumWords.parse(sources);
    }

    /** The words that the documentation quotes, in lower case. */
    Set<String> documentedWords() throws IOException {
        Set<String> words = new HashSet<>();
        for (Path page : files("docs", ".md", ".json")) {
            for (String quote : PageNames.groups(QUOTED, Files.readString(page))) {
                words.addAll(List.of(quote.toLowerCase(Locale.ROOT).split("[ ,]+")));
            }
        }
        return words;
    }

    String read(String file) throws IOException {
        return Files.readString(root.resolve(file));
    }

    private List<Path> files(String folder, String... endings) throws IOException {
        try (Stream<Path> all = Files.walk(root.resolve(folder))) {
            return all.filter(file -> Stream.of(endings).anyMatch(file.toString()::endsWith))
                    .toList();
        }
    }
}
