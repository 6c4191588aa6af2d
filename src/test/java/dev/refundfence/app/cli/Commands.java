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

/** The command line as a person types it. */
public final class Commands {

    private Commands() {}

    /** What the command said, and how it ended: {@code exit 0} in the last line. */
    public static String refunds(Object... arguments) {
        StringWriter said = new StringWriter();
        CommandLine line = Main.commandLine();
        line.setOut(new PrintWriter(said));
        line.setErr(new PrintWriter(said));
        int status = line.execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        line.getErr().flush();
        return said + "exit " + status;
    }

    /** The command as a process of its own that can be killed; it says everything into that file. */
    public static Process start(Map<String, String> environment, Path said, Object... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        Stream.of(arguments).map(Object::toString).forEach(command::add);
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile());
        builder.environment().putAll(environment);
        return builder.start();
    }
}
