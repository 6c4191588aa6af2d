package dev.refundfence.app.cli;

import dev.refundfence.app.text.Cells;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** Base of the commands that print their answer as text, or with {@code --json} as it is. Their subcommands take that option too. */
abstract class PrintingCommand implements Callable<Integer> {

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

    PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Prints to standard error, because a script may read standard output as JSON. */
    void printProgress(String line) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(Cells.clean(line));
        err.flush();
    }
}
