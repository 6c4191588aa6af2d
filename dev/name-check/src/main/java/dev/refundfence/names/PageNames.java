package dev.refundfence.names;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Collects the names in the tables and usage lines of the reference pages. A mention in the surrounding text does not count. */
final class PageNames {

    private static final Pattern TABLE = Pattern.compile("(?m)^\\|.*\\n\\|[-| :]+\\n(?:\\|.*\\n?)++");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern USAGE =
            Pattern.compile("(?m)^[Uu]sage: (?:\\./)?refunds((?: [a-z][a-z-]*)+)(.*(?:\\n {8,}\\S.*)*)");
    private static final Pattern LAUNCHER_CASE = Pattern.compile("(?m)^ +([a-z |-]+) \\| -V \\| --version\\) ;;$");
    private static final Pattern OPTION = Pattern.compile("--[a-z][a-z-]*");

    private PageNames() {}

    /**
     * Adds the code spans in some of the page's columns. {@code columns} maps a column's heading to the start of its names' labels, in which
     * {@code %s} stands for the first name in the row.
     */
    static void collectTables(String page, String markdown, Map<String, String> columns, Names names) {
        // Tables are counted and not identified by their section, so that a section can be renamed. An error code that
        // two
        // APIs had must still be in two tables.
        Map<String, Integer> tablesWithLabel = new HashMap<>();
        TABLE.matcher(markdown).results().forEach(table -> {
            for (String label : labels(table.group().lines().toList(), columns)) {
                names.add(List.of(page), label + " " + tablesWithLabel.merge(label, 1, Integer::sum), label);
            }
        });
    }

    private static Set<String> labels(List<String> table, Map<String, String> columns) {
        Set<String> labels = new HashSet<>();
        List<String> headings = cells(table.getFirst());
        for (String row : table.subList(2, table.size())) {
            List<String> cells = cells(row);
            String first = groups(CODE, row).stream().findFirst().orElse("");
            for (int column = 0; column < Math.min(headings.size(), cells.size()); column++) {
                String prefix = columns.get(headings.get(column));
                if (prefix == null) {
                    continue;
                }
                for (String span : groups(CODE, cells.get(column))) {
                    if (span.startsWith("{")) {
                        // A metric's labels or a request's fields, as in {state,provider}.
                        for (String part : span.replaceAll("[{} ]", "").split(",", -1)) {
                            labels.add(first + " " + part);
                        }
                    } else {
                        labels.add(prefix.formatted(first) + span);
                    }
                }
            }
        }
        return labels;
    }

    /** Adds each command that has a usage line in {@code text}, and the options in that line. */
    static void collectCommands(String text, Names names) {
        USAGE.matcher(text).results().forEach(usage -> {
            String command = "refunds" + usage.group(1);
            List<String> place = names.add(List.of("commands"), command, command);
            OPTION.matcher(usage.group(2))
                    .results()
                    .forEach(option -> names.add(place, option.group(), command + " " + option.group()));
        });
    }

    /** Adds the commands that the script {@code refunds} accepts, some of which have no usage line. */
    static void collectLauncherCommands(String script, Names names) {
        for (String commands : groups(LAUNCHER_CASE, script)) {
            for (String command : commands.split(" \\| ", -1)) {
                names.add(List.of("launcher"), command, "refunds " + command);
            }
        }
    }

    /** The first group of each match. */
    static List<String> groups(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private static List<String> cells(String row) {
        return Pattern.compile("(?<!\\\\)\\|")
                .splitAsStream(row)
                .map(String::strip)
                .toList();
    }
}
