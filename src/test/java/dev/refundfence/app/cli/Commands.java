package dev.refundfence.app.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs the command line in tests. */
public final class Commands {

    private static final CommandLine WHOLE = Main.commandLine();

    private Commands() {}

    /** Returns the command's output, with its status as the last line: {@code exit 0}. */
    public static String refunds(Object... arguments) {
        StringWriter response = new StringWriter();
        CommandLine line = lineFor(arguments[0].toString());
        line.setOut(new PrintWriter(response));
        line.setErr(new PrintWriter(response));
        int status = line.execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        line.getErr().flush();
        return response + "exit " + status;
    }

    /** A new command line with only this command, because building all of them costs more than running one. */
    private static CommandLine lineFor(String name) {
        CommandLine command = WHOLE.getSubcommands().get(name);
        if (command == null || name.equals("serve") || name.equals("help") || name.equals("generate-completion")) {
            return Main.commandLine();
        }
        return new CommandLine(CommandSpec.create().name(WHOLE.getCommandName()))
                .addSubcommand(name, new CommandLine(command.getCommand().getClass()))
                .setExecutionExceptionHandler(WHOLE.getExecutionExceptionHandler())
                .setExpandAtFiles(WHOLE.isExpandAtFiles());
    }

    /** Starts the command as a process that can be killed. Its output goes to the given file. */
    public static Process start(Map<String, String> environment, Path response, Object... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        Stream.of(arguments).map(Object::toString).forEach(command::add);
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(response.toFile());
        builder.environment().putAll(environment);
        return builder.start();
    }
}
