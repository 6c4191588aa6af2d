package dev.refundfence.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/**
 * Lists the public and protected API of class files with the JDK's javap, one fact in each line: a type, a supertype or a member.
 * Japicmp and Revapi compare with an earlier jar, and no repository holds one.
 */
final class JavaApi {
    private static final Pattern TYPE =
            Pattern.compile("(?<modifiers>.*?(?:class|interface)) (?<name>[\\w.$]+)(?<rest>.*) \\{");
    private static final Pattern SUPERTYPES = Pattern.compile(" extends | implements |, ?");

    private JavaApi() {}

    static SortedSet<String> of(List<Path> classFiles) {
        SortedSet<String> facts = new TreeSet<>();
        Set<String> hidden = new HashSet<>();
        String type = "";
        for (String line : javap(classFiles)) {
            Matcher header = TYPE.matcher(line);
            if (header.matches()) {
                type = header.group("name");
                if (!line.startsWith("public ")) {
                    hidden.add(type);
                }
                List<String> parts = split(header.group("rest"));
                facts.add(type + ": " + header.group("modifiers") + parts.getFirst());
                for (String supertype : parts.subList(1, parts.size())) {
                    facts.add(type + ": is a " + supertype);
                }
            } else if (line.startsWith("  ")) {
                facts.add(type + ": " + line.strip().replace(" synchronized ", " "));
            }
        }
        facts.removeIf(
                fact -> hidden.stream().anyMatch(name -> fact.startsWith(name + ":") || fact.startsWith(name + "$")));
        return facts;
    }

    /** The released facts that no longer hold. */
    static List<String> lost(Set<String> released, Set<String> today) {
        return released.stream().filter(fact -> !today.contains(fact)).sorted().toList();
    }

    /** New abstract methods of released types, which the classes of others would lack. */
    static List<String> demanded(Set<String> released, Set<String> today) {
        Set<String> types = released.stream().map(JavaApi::typeOf).collect(Collectors.toSet());
        return today.stream()
                .filter(fact -> fact.matches("\\S+ \\w+ abstract .*\\(.*"))
                .filter(fact -> !released.contains(fact) && types.contains(typeOf(fact)))
                .toList();
    }

    private static String typeOf(String fact) {
        return fact.substring(0, fact.indexOf(':'));
    }

    /** The type parameters, which may be empty, and then each supertype. */
    private static List<String> split(String rest) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int at = 0; at < rest.length(); at++) {
            depth += rest.charAt(at) == '<' ? 1 : rest.charAt(at) == '>' ? -1 : 0;
            Matcher separator = SUPERTYPES.matcher(rest.substring(at));
            if (depth == 0 && at >= start && separator.lookingAt()) {
                parts.add(rest.substring(start, at));
                start = at + separator.end();
            }
        }
        parts.add(rest.substring(start));
        return parts;
    }

    private static List<String> javap(List<Path> classFiles) {
        List<String> arguments = new ArrayList<>(List.of("-protected", "-constants"));
        classFiles.forEach(file -> arguments.add(file.toString()));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int status = ToolProvider.findFirst("javap").orElseThrow().run(out, out, arguments.toArray(String[]::new));
        assertThat(status).as(text.toString()).isZero();
        return text.toString().lines().toList();
    }
}
