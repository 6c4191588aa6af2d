package dev.refundfence.runner;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Tests of one module that run one after another in one JVM, and share its database and Temporal server.
 *
 * @param name of its log
 * @param module its folder
 * @param classes with their packages
 * @param tags JUnit tag expression
 * @param names regular expression for {@code Class#method}
 * @param options for the JVM
 */
record Fork(String name, Path module, List<String> classes, String tags, String names, List<String> options) {
    /** Written by the build. */
    static final String CLASSPATH = "target/test-classpath.txt";

    Path log(Path logs) {
        return logs.resolve(name + ".log");
    }

    /** Runs it to its end. A JVM that ends early counts as a failed test. */
    List<Result> run(Path logs, PrintStream progress) throws IOException, InterruptedException {
        Path file = Files.writeString(logs.resolve(name + ".tsv"), "");
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(options);
        command.addAll(List.of("-cp", classpath(), ForkedJvm.class.getName(), file.toString(), tags, names));
        command.addAll(classes);
        Process jvm = new ProcessBuilder(command)
                .directory(module.toFile())
                .redirectError(log(logs).toFile())
                .start();
        jvm.inputReader().lines().forEach(progress::println);
        int status = jvm.waitFor();
        List<Result> results = new ArrayList<>(
                Files.readAllLines(file).stream().map(Result::parse).toList());
        if (!results.removeIf(result -> result.kind() == Result.Kind.END)) {
            results.add(Result.failure(name, "its JVM ended early, with status " + status + "; see " + log(logs)));
        }
        return results;
    }

    private String classpath() throws IOException {
        return String.join(
                File.pathSeparator,
                module.resolve("target/test-classes").toString(),
                module.resolve("target/classes").toString(),
                Files.readString(module.resolve(CLASSPATH)).strip(),
                System.getProperty("java.class.path"));
    }
}
