package dev.refundfence.names;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads which names have an upgrade step in the changelog. */
final class UpgradeSteps {

    private static final Pattern STEP = Pattern.compile("- (`[^`]+`(?:, `[^`]+`)*): \\S.*");
    private static final Pattern LABEL = Pattern.compile("`([^`]+)`");

    private UpgradeSteps() {}

    static String heading(String baseline) {
        return "### Upgrade from " + baseline;
    }

    /**
     * The labels at the start of the list items under {@link #heading}, above the baseline's own section. Other mentions do not count: a
     * name that is today's replacement for an older one needs a step of its own when it is removed.
     */
    static Set<String> labels(String changelog, String baseline) {
        Set<String> labels = new HashSet<>();
        boolean isInSteps = false;
        for (String line : changelog
                .lines()
                .takeWhile(text -> !text.equals("## " + baseline))
                .toList()) {
            if (line.matches("#{1,3} .*")) {
                isInSteps = line.equals(heading(baseline));
            }
            var step = STEP.matcher(line);
            if (isInSteps && step.matches()) {
                labels.addAll(PageNames.groups(LABEL, step.group(1)));
            }
        }
        return labels;
    }
}
