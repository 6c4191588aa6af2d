package dev.refundfence.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jacoco.agent.AgentJar;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.ISourceFileCoverage;
import org.jacoco.core.tools.ExecFileLoader;

/**
 * Finds the SQL statements of the product that the pass on MariaDB has not executed. That pass has time for only a part of the tests,
 * and a statement that it misses would first meet MariaDB on a user's machine.
 */
record SqlCoverage(Path home, Path logs) {
    private static final List<String> MODULES_WITH_SQL = List.of("libs/sql", "activities", "ledger");

    // The calls by which jOOQ and PlainSql send a statement.
    private static final Pattern STATEMENT =
            Pattern.compile("\\.(execute|fetch\\w*)\\(|\\.(store|update)\\(\\)|PlainSql\\.(query|insert)\\(");

    /** The option that makes a JVM record which lines it executes. */
    String agent() throws IOException {
        Path jar = logs.resolve("jacoco-agent.jar");
        AgentJar.extractTo(jar.toFile());
        return "-javaagent:" + jar + "=destfile=" + recording()
                + ",includes=dev.refundfence.sql.*:dev.refundfence.store.*:dev.refundfence.ledger.*,excludes=*Test*";
    }

    /** One failure for each statement that no JVM with the {@link #agent} has executed. */
    List<Result> missed() throws IOException {
        ExecFileLoader executed = new ExecFileLoader();
        executed.load(recording().toFile());
        List<Result> missed = new ArrayList<>();
        for (Path module : MODULES_WITH_SQL.stream()
                .map(home::resolve)
                .filter(Files::isDirectory)
                .toList()) {
            CoverageBuilder coverage = new CoverageBuilder();
            new Analyzer(executed.getExecutionDataStore(), coverage)
                    .analyzeAll(module.resolve("target/classes").toFile());
            for (ISourceFileCoverage file : coverage.getSourceFiles()) {
                missed.addAll(missed(module.resolve("src/main/java"), file));
            }
        }
        return missed;
    }

    private static List<Result> missed(Path sources, ISourceFileCoverage file) throws IOException {
        Path source = sources.resolve(file.getPackageName()).resolve(file.getName());
        // Generated classes have their sources elsewhere.
        List<String> lines = Files.exists(source) ? Files.readAllLines(source) : List.of();
        if (lines.stream().noneMatch(line -> line.contains("org.jooq") || line.contains("dev.refundfence.schema"))) {
            return List.of();
        }
        return IntStream.rangeClosed(1, lines.size())
                .filter(line -> file.getLine(line).getStatus() == ICounter.NOT_COVERED)
                .filter(line -> STATEMENT.matcher(lines.get(line - 1)).find())
                .filter(line -> !lines.get(line - 1).endsWith("// MySQL only."))
                .mapToObj(line -> Result.failure(
                        file.getName() + ":" + line,
                        "this statement was not executed on MariaDB; add a *Test with the tag service that reaches it"))
                .toList();
    }

    private Path recording() {
        return logs.resolve("mariadb.exec");
    }
}
