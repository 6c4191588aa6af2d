package dev.refundfence.names;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The names of one version. Each has a place, such as an endpoint, its response and a field in it, and a label, which is how the changelog
 * refers to it. Versions are compared by place, so a name that still exists somewhere else counts as removed.
 */
final class Names {

    private final Map<List<String>, String> labels = new HashMap<>();

    /** Adds a name inside {@code parent}, and returns its place. */
    List<String> add(List<String> parent, String name, String label) {
        List<String> place = new ArrayList<>(parent);
        place.add(name);
        labels.put(place, label);
        return place;
    }

    /** The labels of the names that {@code current} lacks. A removed endpoint or command is listed without its fields or options. */
    Set<String> missingFrom(Names current) {
        Set<String> missing = new TreeSet<>();
        labels.forEach((place, label) -> {
            List<String> parent = place.subList(0, place.size() - 1);
            boolean isParentRemoved = labels.containsKey(parent) && !current.labels.containsKey(parent);
            if (!current.labels.containsKey(place) && !isParentRemoved) {
                missing.add(label);
            }
        });
        return missing;
    }
}
