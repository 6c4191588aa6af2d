package dev.refundfence.app.cli.submit;

import java.util.Locale;
import me.tongfei.progressbar.DelegatingProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import me.tongfei.progressbar.ProgressState;
import picocli.CommandLine.Help.Ansi;

/** A progress bar on a terminal; elsewhere a plain line now and then, and none for what takes no second. Thread-safe. */
public final class Bar implements AutoCloseable {

    private static final int ON_A_TERMINAL_MILLIS = 200;
    private static final int ELSEWHERE_MILLIS = 5_000;

    private final ProgressBar bar;
    private String told = "";

    /** {@code all}: how many steps there are. */
    public Bar(String task, long all) {
        ProgressBarBuilder builder = new ProgressBarBuilder()
                .setTaskName(task)
                .setInitialMax(all)
                // A wait is to be seen too.
                .continuousUpdate();
        bar = Ansi.AUTO.enabled()
                ? builder.setStyle(ProgressBarStyle.ASCII)
                        .setUpdateIntervalMillis(ON_A_TERMINAL_MILLIS)
                        .build()
                : builder.setRenderer((progress, width) -> line(progress))
                        .setConsumer(new DelegatingProgressBarConsumer(this::tell))
                        .setUpdateIntervalMillis(ELSEWHERE_MILLIS)
                        .build();
    }

    private static String line(ProgressState progress) {
        if (progress.getTotalElapsed().toSeconds() < 1) {
            return "";
        }
        return String.format(
                        Locale.ROOT,
                        "%s: %d of %d after %d s %s",
                        progress.getTaskName(),
                        progress.getCurrent(),
                        progress.getMax(),
                        progress.getTotalElapsed().toSeconds(),
                        progress.getExtraMessage())
                .stripTrailing();
    }

    /** The library renders the last state twice. */
    private synchronized void tell(String line) {
        if (!line.equals(told)) {
            System.out.println(line);
            told = line;
        }
    }

    /** One step further. */
    public void step() {
        bar.step();
    }

    /** So many steps are done. */
    public void reach(long done) {
        bar.stepTo(done);
    }

    /** A few words beside the bar, until there are others; empty for none. */
    public void say(String words) {
        bar.setExtraMessage(words);
    }

    @Override
    public void close() {
        bar.close();
    }
}
