package dev.refundfence.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the arguments of {@code ./refunds test} ask for.
 *
 * @param tags JUnit tag expression for the ordinary tests; empty for none
 * @param names patterns such as {@code ClaimsTest#late*}; empty for all
 * @param longRuns run in JVMs of their own
 * @param daily whether the long runs have their daily sizes
 * @param options for every JVM
 */
record Plan(String tags, List<String> names, List<LongRun> longRuns, boolean daily, List<String> options) {
    private static final int ORDINARY_MINUTES = 6;
    private static final int SLOW_MINUTES = 4;
    private static final String NO_LIMIT = "-Dfork.seconds=" + Integer.MAX_VALUE;

    // A long test that names no part runs every time, so that none can be forgotten.
    private static final String ORDINARY =
            Stream.of(LongRun.values()).map(LongRun::tag).collect(Collectors.joining(" | ", "!(", ")"));

    // With them a first run on two cores takes over twelve minutes, and it must end within ten.
    private static final String WITHOUT_SLOW = ORDINARY + " & !slow";

    private static final String FAST = "!long & !slow & !service";

    // The slowest modules start first, so that no core is idle at the end.
    private static final List<String> FAST_TO_SLOW =
            List.of("dev/services", "workflows", "dev/ledger-faults", "dev/demo", "ledger", "activities", "src");

    private static final List<String> ON_MARIADB = List.of("mariadb-src", "mariadb-activities", "mariadb-ledger");

    private static final List<String> JVM = List.of(
            "-ea",
            "-Xmx1g",
            "--enable-native-access=ALL-UNNAMED",
            // Otherwise each response of the JDK's HTTP server waits 40 ms for a TCP acknowledgement.
            "-Dsun.net.httpserver.nodelay=true");

    /**
     * Reads the arguments.
     *
     * @param day 1 for Monday to 7, for CI: a run without arguments then adds the slow tests and that day's long runs; empty for none
     * @throws IllegalArgumentException with what is wrong and what is allowed
     */
    static Plan of(List<String> arguments, String day) {
        List<String> options = arguments.stream()
                .filter(argument -> argument.matches("-[DX].+"))
                .toList();
        List<String> operands = arguments.stream()
                .filter(argument -> !options.contains(argument))
                .toList();
        if (operands.isEmpty()) {
            return day.isEmpty()
                    ? new Plan(WITHOUT_SLOW, List.of(), List.of(), false, options)
                    : new Plan(ORDINARY, List.of(), ofDay(day), true, options);
        }
        if (operands.equals(List.of("--slow"))) {
            return new Plan(ORDINARY, List.of(), List.of(), false, options);
        }
        if (operands.equals(List.of("--fast"))) {
            return new Plan(FAST, List.of(), List.of(), false, options);
        }
        if (operands.equals(List.of("--all"))) {
            return new Plan(ORDINARY, List.of(), List.of(LongRun.values()), false, options);
        }
        if (operands.size() > 1 && operands.getFirst().matches("--all|--daily")) {
            List<LongRun> parts =
                    operands.stream().skip(1).distinct().map(Plan::part).toList();
            return new Plan("", List.of(), parts, operands.getFirst().equals("--daily"), options);
        }
        if (!operands.stream().allMatch(argument -> argument.matches("[\\w*]+(#[\\w*]+)?"))) {
            throw new IllegalArgumentException(
                    "test does not take " + String.join(" ", operands) + "; see ./refunds test --help");
        }
        // A test that is named with its method runs even if it is long.
        return new Plan(
                operands.stream().allMatch(argument -> argument.contains("#")) ? "any() | none()" : ORDINARY,
                operands,
                List.of(),
                false,
                options);
    }

    private static List<LongRun> ofDay(String day) {
        if (!day.matches("[1-7]")) {
            throw new IllegalArgumentException("LONG_RUN_DAY must be 1 (Monday) to 7, not " + day);
        }
        return Stream.of(LongRun.values())
                .filter(part -> part.runsOn(Integer.parseInt(day)))
                .toList();
    }

    private static LongRun part(String tag) {
        return Stream.of(LongRun.values())
                .filter(part -> part.tag().equals(tag))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no long run " + tag + "; there are "
                        + Stream.of(LongRun.values()).map(LongRun::tag).toList()));
    }

    /** What will run, and for how long. */
    String announcement() {
        if (!names.isEmpty()) {
            return String.join(", ", names);
        }
        List<String> parts = new ArrayList<>();
        int minutes = 0;
        if (tags.equals(FAST)) {
            parts.add("the tests that need no service");
            minutes += 2;
        } else if (tags.equals(WITHOUT_SLOW)) {
            parts.add("the ordinary tests without the slow ones, which --slow adds");
            minutes += ORDINARY_MINUTES;
        } else if (tags.equals(ORDINARY)) {
            parts.add("the ordinary tests");
            minutes += ORDINARY_MINUTES + SLOW_MINUTES;
        }
        for (LongRun part : longRuns) {
            parts.add(part.tag() + (daily ? " (daily size)" : " (" + part.minutes + " min)"));
            minutes += daily ? 3 : part.minutes;
        }
        return String.join(", ", parts) + ": about " + minutes + " minutes on two cores";
    }

    /** The forks of a stage run side by side, the stages one after another: a long run at full size needs the whole machine. */
    List<List<Fork>> stages(Path home, SqlCoverage coverage) throws IOException {
        List<List<Fork>> stages = new ArrayList<>();
        for (LongRun part : longRuns) {
            List<String> extra = new ArrayList<>(daily ? part.dailySizes : List.of(NO_LIMIT));
            if (part == LongRun.MODEL || (part == LongRun.PROVIDERS && !daily)) {
                // The model search and the simulators spend minutes in a few loops, so the optimising compiler pays.
                extra.add("-XX:TieredStopAtLevel=4");
            }
            String wanted = part.tag() + (daily ? " & !full-size-only" : "");
            if (part == LongRun.CLUSTER && !daily) {
                // The test of a cold instance's time-outs must not run beside the start of a cluster.
                stages.add(forks(home, "cluster-alone-", wanted + " & shared-stack", extra));
                wanted += " & !shared-stack";
            }
            stages.add(
                    part == LongRun.MARIADB
                            ? onMariaDb(home, wanted, extra, coverage)
                            : forks(home, part.tag() + "-", wanted, extra));
        }
        if (!tags.isEmpty()) {
            stages.addFirst(forks(home, "", tags, names.isEmpty() ? List.of() : List.of(NO_LIMIT)));
        }
        return stages;
    }

    /** Without the {@code *IT} classes, which take most of the time and add no statement: {@link SqlCoverage} checks that. */
    private List<Fork> onMariaDb(Path home, String longTests, List<String> sizes, SqlCoverage coverage)
            throws IOException {
        List<String> extra = new ArrayList<>(sizes);
        extra.addAll(List.of("-Ddatabase.embedded=true", coverage.agent()));
        return forks(home, "mariadb-", "(" + longTests + ") | (service & " + ORDINARY + ")", extra).stream()
                .filter(fork -> ON_MARIADB.contains(fork.name()))
                .toList();
    }

    private List<Fork> forks(Path home, String prefix, String wanted, List<String> extra) throws IOException {
        List<String> jvm = Stream.of(
                        JVM,
                        List.of("@" + home.resolve(".mvn/short-lived.options"), "-Drefunds.home=" + home),
                        extra,
                        options)
                .flatMap(List::stream)
                .toList();
        List<Fork> forks = new ArrayList<>();
        for (Path module : modules(home)) {
            // Two modules are named "ledger".
            String name = prefix + (module.getParent().endsWith("providers") ? "provider-" : "") + module.getFileName();
            forks.add(new Fork(
                    name + "-own-stack",
                    module,
                    classes(module, "IT"),
                    "(" + wanted + ") & !shared-stack",
                    namePattern(),
                    jvm));
            forks.add(new Fork(
                    name + "-shared-stack",
                    module,
                    classes(module, "IT"),
                    "(" + wanted + ") & shared-stack",
                    namePattern(),
                    jvm));
            forks.add(new Fork(name, module, classes(module, "Test"), wanted, namePattern(), jvm));
        }
        return forks.stream().filter(fork -> !fork.classes().isEmpty()).toList();
    }

    /** Sorted, so that they run in the same order on every machine. */
    private List<String> classes(Path module, String suffix) throws IOException {
        Path root = module.resolve("target/test-classes");
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.getFileName().toString().matches("\\w+" + suffix + "\\.class"))
                    .map(file -> root.relativize(file)
                            .toString()
                            .replaceFirst("\\.class$", "")
                            .replace('/', '.'))
                    .filter(type -> names.isEmpty()
                            || names.stream()
                                    .anyMatch(name -> type.matches(".*\\."
                                            + name.replaceFirst("#.*", "").replace("*", "\\w*"))))
                    .sorted()
                    .toList();
        }
    }

    private String namePattern() {
        return names.isEmpty() ? ".*" : names.stream().map(Plan::pattern).collect(Collectors.joining("|"));
    }

    /** Matches the tests that the name stands for, those of nested classes and the cases of a method too. */
    static String pattern(String name) {
        return (name.contains("#") ? name : name + "#*").replace("*", ".*").replace("#", "(\\$\\w+)*#") + "( .*)?";
    }

    /** Every module with tests, so that a new one needs no entry here. */
    private static List<Path> modules(Path home) throws IOException {
        return Pattern.compile("<module>(.+?)</module>")
                .matcher(Files.readString(home.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .sorted(Comparator.<String>comparingInt(FAST_TO_SLOW::indexOf).reversed())
                .map(home::resolve)
                .filter(module ->
                        Files.isDirectory(module.resolve("src/test")) || Files.isDirectory(module.resolve("test")))
                .toList();
    }
}
