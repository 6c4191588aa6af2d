package dev.refundfence.runner;

import java.util.List;
import java.util.Locale;

/**
 * The parts of {@code ./refunds test --all}. A test belongs to one by two tags: {@code long} and
 * the part's name.
 */
enum LongRun {
    PROVIDERS(1, 60, "-Dproviders.refunds=50", "-Dproviders.count=1"),
    DESK(1, 9, "-Ddesk.refunds=100000"),
    FILES(2, 38, "-Dsettlement.refunds=5000", "-Dsubmit.lines=100", "-Dsubmit.intake-lines=1000", "-Dintake.rounds=30"),
    CRASHES(3, 90, "-Dcrash.cells=5"),
    LEDGER(4, 45, "-Dload.keys=400", "-Dload.kills=2"),
    SHOP(4, 30, "-Dshop.kills=2", "-Dshop.refunds=40"),
    /** Also repeats the ordinary tests that use a database. */
    MARIADB(LongRun.EVERY_DAY, 9, "-Dscripts.count=20", "-Dscripts.from=100"),
    MODEL(
            5,
            30,
            "-Dscripts.count=200",
            "-Dscripts.from=100",
            "-Dstories.count=400",
            "-Dsimulator.count=400",
            "-Dsimulator.from=100"),
    INSTANCES(6, 15, "-Drate-limit.backlog=100"),
    CLUSTER(7, 50, "-Dcluster.small=true"),
    SOAK(7, 35, "-Dsoak.seconds=60");

    private static final int EVERY_DAY = 0;

    /** When CI runs it: 1 is Monday. */
    private final int day;

    /** At full size, on two cores. */
    final int minutes;

    /** Sizes with which the part fits into a CI run. */
    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    final List<String> dailySizes;

    LongRun(int day, int minutes, String... dailySizes) {
        this.day = day;
        this.minutes = minutes;
        this.dailySizes = List.of(dailySizes);
    }

    boolean runsOn(int weekday) {
        return day == EVERY_DAY || day == weekday;
    }

    String tag() {
        return name().toLowerCase(Locale.ROOT);
    }
}
