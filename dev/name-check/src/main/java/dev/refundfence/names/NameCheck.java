package dev.refundfence.names;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** Compares two versions, and exits with status 1 if the changelog lacks a step for a name that was removed or changed. */
public final class NameCheck {

    private NameCheck() {}

    /** Takes the baseline's version number, source tree and jar of libraries, and then the current source tree and jar. */
    public static void main(String[] arguments) throws IOException {
        String baseline = arguments[0];
        var old = new SourceTree(Path.of(arguments[1]));
        var current = new SourceTree(Path.of(arguments[3]));

        Set<String> lost = new TreeSet<>(old.names().missingFrom(current.names()));
        lost.addAll(old.enums().missingFrom(current.enums(), old.documentedWords()));
        lost.addAll(JavaApi.broken(Path.of(arguments[2]), Path.of(arguments[4])));
        int changed = lost.size();
        lost.removeAll(UpgradeSteps.labels(current.read("CHANGELOG.md"), baseline));

        if (lost.isEmpty()) {
            System.out.println(
                    "Names removed or changed since " + baseline + ": " + changed + ". No upgrade step is missing.");
            return;
        }
        System.err.println("These names of " + baseline
                + " were removed or changed, and CHANGELOG.md has no upgrade step for them:\n");
        lost.forEach(label -> System.err.println("- `" + label + "`:"));
        System.err.println("\nRestore them. If users gain from the change, copy these lines under \""
                + UpgradeSteps.heading(baseline)
                + "\" in the changelog's newest section, and say after each colon what users must do.");
        System.exit(1);
    }
}
