package dev.refundfence.names;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiConstructor;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.Modifier;

/** Uses japicmp to find the changes to our libraries that stop a user's code from compiling or linking. */
final class JavaApi {

    /** These types are public only so that our own modules can use them. One still counts if another public type exposes it. */
    private static final Pattern INTERNAL = Pattern.compile(
            "dev\\.refundfence\\.(refund\\..*|workflow\\.[A-Z].*|workflow\\.contract\\.RefundActivities.*)");

    private static final Pattern TYPE_IN_SIGNATURE = Pattern.compile("L(dev/refundfence/[\\w/$]+)");

    private JavaApi() {}

    /** Returns a label for each incompatible change, such as {@code RefundClient.cancel(String)}. */
    static Set<String> broken(Path oldJar, Path newJar) {
        var options = new JarArchiveComparatorOptions();

        // The jars do not contain Spring, Temporal and the other dependencies.
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        List<JApiClass> all = new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(oldJar.toFile(), "old"), new JApiCmpArchive(newJar.toFile(), "new"));
        Set<String> broken = new TreeSet<>();
        for (JApiClass type : usable(all)) {
            broken.addAll(changes(type));
        }
        return broken;
    }

    private static List<String> changes(JApiClass type) {
        String name = simpleName(type.getFullyQualifiedName());
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            return List.of(name);
        }
        List<String> changes = new ArrayList<>();
        if (Stream.concat(Stream.of(type, type.getSuperclass()), type.getInterfaces().stream())
                .anyMatch(JavaApi::breaks)) {
            changes.add(name);
        }
        type.getFields().stream().filter(JavaApi::breaks).forEach(field -> changes.add(name + "." + field.getName()));
        Stream.<JApiBehavior>concat(type.getConstructors().stream(), type.getMethods().stream())
                .filter(JavaApi::wasVisibleOrIsNew)
                .filter(JavaApi::breaks)
                .forEach(member ->
                        changes.add((member instanceof JApiConstructor ? name : name + "." + member.getName())
                                + member.getParameters().stream()
                                        .map(parameter -> simpleName(parameter.getType()))
                                        .collect(Collectors.joining(", ", "(", ")"))));
        return List.copyOf(changes);
    }

    private static boolean wasVisibleOrIsNew(JApiBehavior member) {
        return member.getAccessModifier()
                .getOldModifier()
                .map(old -> old == AccessModifier.PUBLIC || old == AccessModifier.PROTECTED)
                .orElse(true);
    }

    private static boolean breaks(JApiCompatibility element) {
        // japicmp attaches a changed type argument to the return type or parameter, and not to the method.
        if (element instanceof JApiBehavior member) {
            return !member.isBinaryCompatible() || !member.isSourceCompatible();
        }
        return element.getCompatibilityChanges().stream()
                .anyMatch(change -> !change.isBinaryCompatible() || !change.isSourceCompatible());
    }

    /** The old version's public types, without the internal ones that no other type exposes. */
    private static List<JApiClass> usable(List<JApiClass> all) {
        List<JApiClass> hidden = new ArrayList<>();
        Deque<JApiClass> found = new ArrayDeque<>();
        for (JApiClass type : all) {
            if (type.getOldClass().filter(old -> isVisible(old.getModifiers())).isEmpty()) {
                continue;
            }
            if (INTERNAL.matcher(type.getFullyQualifiedName()).matches()) {
                hidden.add(type);
            } else {
                found.add(type);
            }
        }
        List<JApiClass> usable = new ArrayList<>();
        while (!found.isEmpty()) {
            JApiClass type = found.remove();
            usable.add(type);
            for (String exposed : PageNames.groups(
                    TYPE_IN_SIGNATURE, signatures(type.getOldClass().orElseThrow()))) {
                String name = exposed.replace('/', '.');
                List<JApiClass> withNested = hidden.stream()
                        .filter(other -> (other.getFullyQualifiedName() + "$").startsWith(name + "$"))
                        .toList();
                hidden.removeAll(withNested);
                found.addAll(withNested);
            }
        }
        return usable;
    }

    private static String signatures(CtClass type) {
        return Stream.of(type.getDeclaredBehaviors(), type.getDeclaredFields())
                .flatMap(Stream::of)
                .filter(member -> isVisible(member.getModifiers()))
                .map(member -> member.getSignature() + " " + member.getGenericSignature())
                .collect(Collectors.joining(" "));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String simpleName(String className) {
        return className.substring(className.lastIndexOf('.') + 1).replace('$', '.');
    }
}
