package dev.refundfence.engine.refund;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lists every method that writes to {@code refund_jobs}, so that nobody adds a write that bypasses the fence by accident. */
class RowWritersTest {

    private static final Path HOME = Folders.home();
    private static final Pattern STATEMENT = Pattern.compile(
            "(update|insertInto|mergeInto|deleteFrom|delete|truncate)\\s*\\(\\s*(Tables\\.)?REFUND_JOBS\\b|Jobs\\.update\\("
                    + "|(?i:\\b(update|insert\\s+into|replace\\s+into|delete\\s+from)\\s+refund_jobs\\b)");

    private static final Pattern METHOD = Pattern.compile(
            "(?m)^ {4,8}(?!return |throw |else |new )[\\w<>?@.,\\[\\] ]*\\b\\w+>* (\\w+)\\([^;{]*?\\{$");

    @Test
    void only_known_methods_write_refund_rows() throws IOException {
        assertThat(found(STATEMENT))
                .containsExactlyInAnyOrder(
                        // Inserts a new refund, under the unique key of caller and operation key.
                        "Transitions.insert",
                        // A worker's writes, which the fence guards.
                        "FenceStatements.claim",
                        "FenceStatements.takeOver",
                        "FenceStatements.updateDuringClaim",
                        "FenceStatements.endClaim",
                        // Changes the state, but never while a worker has claimed the refund.
                        "LockedRefund.updateUnlessClaimed",
                        // These change neither the state nor the claim.
                        "WokenRefund.saveWakeUpIfChanged",
                        "Lanes.admit",
                        "SeenAmounts.lowerTo",
                        "SeenAmounts.subtract",
                        "SeenAmounts.set",
                        "SeenAmounts.addIfOwed",
                        "SeenAmounts.addNewRefund",
                        "UnclaimedRefund.reopen",
                        "UnclaimedRefund.markHandled",
                        // All of the updates above start here.
                        "Jobs.update");
    }

    /** Returns the class and method of each match in the main code of all modules. */
    private static SortedSet<String> found(Pattern what) throws IOException {
        SortedSet<String> places = new TreeSet<>();
        for (Path file : mainCode()) {
            String text = Files.readString(file);
            Matcher at = what.matcher(text);
            while (at.find()) {
                String type = file.getFileName().toString().replace(".java", "");
                places.add(type + "." + methodAround(text, at.start()));
            }
        }
        return places;
    }

    // Walks only each module's source folder, because a walk over the whole project would run into folders that other
    // tests are deleting.
    private static List<Path> mainCode() throws IOException {
        List<Path> files = new ArrayList<>();
        List<String> modules = Pattern.compile("<module>(.+?)</module>")
                .matcher(Files.readString(HOME.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .toList();
        for (String module : modules) {
            Path main = HOME.resolve(module.equals("src") ? "src/main" : module + "/src/main");
            // The simulator's module has only tests.
            if (!Files.exists(main)) {
                continue;
            }
            try (Stream<Path> all = Files.walk(main)) {
                all.filter(file -> file.toString().endsWith(".java"))
                        // The benchmark's other implementations have their own tables.
                        .filter(file -> !file.getParent().endsWith("benchmark"))
                        .forEach(files::add);
            }
        }
        return files;
    }

    private static String methodAround(String text, int position) {
        Matcher method = METHOD.matcher(text.substring(0, position));
        String name = "?";
        while (method.find()) {
            name = method.group(1);
        }
        return name;
    }
}
