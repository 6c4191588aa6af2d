package dev.refundfence.app.cli;

import java.util.Locale;
import me.tongfei.progressbar.DelegatingProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import me.tongfei.progressbar.ProgressState;
import picocli.CommandLine.Help.Ansi;

/** A progress bar. Without a terminal it prints a line every few seconds, and nothing in the first second. Thread-safe. */
public final class ProgressDisplay implements AutoCloseable {

    private static final int TERMINAL_REFRESH_MILLIS = 200;
    private static final int NON_TERMINAL_REFRESH_MILLIS = 5_000;

    private final ProgressBar bar;
    private String lastLine = "";

    public ProgressDisplay(String task, long totalSteps) {
        ProgressBarBuilder builder = new ProgressBarBuilder()
                .setTaskName(task)
                .setInitialMax(totalSteps)
                // Keeps the elapsed time running while no step is made.
                .continuousUpdate();
        bar = Ansi.AUTO.enabled()
                ? builder.setStyle(ProgressBarStyle.ASCII)
                        .setUpdateIntervalMillis(TERMINAL_REFRESH_MILLIS)
                        .build()
                : builder.setRenderer((progress, width) -> formatLine(progress))
                        .setConsumer(new DelegatingProgressBarConsumer(this::printUnlessRepeated))
                        .setUpdateIntervalMillis(NON_TERMINAL_REFRESH_MILLIS)
                        .build();
    }

    private static String formatLine(ProgressState progress) {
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

    /** The progress bar library renders the final state twice, which would print the same line twice. */
    private synchronized void printUnlessRepeated(String line) {
        if (!line.equals(lastLine)) {
            System.out.println(line);
            lastLine = line;
        }
    }

    public void step() {
        bar.step();
    }

    public void stepTo(long done) {
        bar.stepTo(done);
    }

    /** Sets the message next to the bar. An empty string removes it. */
    public void setMessage(String message) {
        bar.setExtraMessage(message);
    }

    @Override
    public void close() {
        bar.close();
    }
}
