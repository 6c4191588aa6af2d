package dev.refundfence.app.cli;

import dev.refundfence.app.text.Cells;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Base of the commands that print their answer as text, or with {@code --json} as it is. Their subcommands take that option too. */
abstract class PrintingCommand implements Callable<Integer> {

    /** The API's largest page. */
    static final int PAGE = 500;

    @Spec
    CommandSpec spec;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print JSON.")
    boolean json;

    /** Prints {@code answer} if JSON is wanted, and else runs {@code text}. Returns {@link ExitStatus#DONE}. */
    int print(Object answer, Runnable text) {
        if (json) {
            out().println(answer);
        } else {
            text.run();
        }
        out().flush();
        return ExitStatus.DONE;
    }

    /** Like {@link #print}, where the text is one line. */
    int printLine(JsonNode answer, String line) {
        return print(answer, () -> out().println("  " + line));
    }

    /** Like {@link #print}, for one page of a list. {@code columns}: JSON field names, with blanks between. */
    int printPage(JsonNode page, String columns) {
        return print(page, () -> {
            Cells.print(out(), page.path("items"), columns);
            if (!page.path("next_cursor").isNull()) {
                out().println("  … and more"
                        + howToGoOn(page.path("next_cursor").asString("")));
            }
        });
    }

    /** Ends the line which says that a list has more pages. */
    String howToGoOn(String cursor) {
        return ": --cursor " + cursor;
    }

    PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
