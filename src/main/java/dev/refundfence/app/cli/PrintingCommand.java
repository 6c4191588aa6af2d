package dev.refundfence.app.cli;

import dev.refundfence.app.text.TextTables;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** Base of the commands that print text, or JSON if {@code --json} is given. Subcommands inherit that option. */
abstract class PrintingCommand implements Callable<Integer> {

    @Spec
    CommandSpec spec;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print JSON.")
    boolean json;

    /** Prints {@code answer} if {@code --json} is given, and otherwise runs {@code printText}. Returns {@link ExitStatus#SUCCESS}. */
    int print(Object answer, Runnable printText) {
        if (json) {
            out().println(answer);
        } else {
            printText.run();
        }
        out().flush();
        return ExitStatus.SUCCESS;
    }

    PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Prints to standard error, because a script may read standard output as JSON. */
    void printProgress(String line) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(TextTables.sanitize(line));
        err.flush();
    }
}
