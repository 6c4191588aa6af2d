package dev.refundfence.app.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

/** What must happen to one payment of a dump and its refund. {@code releases/expected.txt} explains the fields. */
record Story(String name, String afterMigrate, String action, String atEnd, List<Long> paidAtEnd) {

    /** One story for each payment that the dump's providers know. */
    static List<Story> of(Dump dump) throws IOException {
        List<String[]> rows = Files.readAllLines(Dump.RELEASES.resolve("expected.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" +", -1))
                .toList();
        return Files.readAllLines(dump.providerSteps()).stream()
                .map(step -> step.split(" ", -1))
                .filter(step -> step[1].equals("capture"))
                .map(step -> step[2].substring("pi_".length()))
                .distinct()
                .map(name -> rows.stream()
                        .filter(row -> name.matches(row[0]) && dump.release().matches(row[1]))
                        .findFirst()
                        .map(row -> new Story(name, row[2], row[3], row[4], amounts(row[5])))
                        .orElseThrow(() -> new AssertionError("expected.txt has no row for " + name)))
                .toList();
    }

    private static List<Long> amounts(String cell) {
        return cell.equals("-")
                ? List.of()
                : Stream.of(cell.split(",")).map(Long::valueOf).toList();
    }

    String paymentAtProvider() {
        return "pi_" + name;
    }

    boolean waitsForPerson() {
        return !action.equals("-");
    }
}
