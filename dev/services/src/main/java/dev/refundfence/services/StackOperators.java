package dev.refundfence.services;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The stack's operators. There are two, because a resolution must be approved by a second operator. Each start generates new secrets. */
public record StackOperators(Operator first, Operator second) {

    private static final int SECRET_LETTERS = 40;

    /** An account at the review desk. */
    public record Operator(String name, String secret) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return name;
        }
    }

    static StackOperators generate() {
        return new StackOperators(
                new Operator("operator", Randoms.alphanumeric(SECRET_LETTERS)),
                new Operator("second-operator", Randoms.alphanumeric(SECRET_LETTERS)));
    }

    /** The environment variables that configure them in the application, with a new key for their sessions. */
    Map<String, String> variables() {
        Map<String, String> variables = new HashMap<>();
        variables.put("REFUNDS_DESK_SESSION_KEY", Randoms.alphanumeric(SECRET_LETTERS));
        List<Operator> both = List.of(first, second);
        for (int i = 0; i < both.size(); i++) {
            String key = "REFUNDS_OPERATORS_" + i + "_";
            variables.put(key + "NAME", both.get(i).name());
            variables.put(key + "PASSWORD", "{noop}" + both.get(i).secret());
            variables.put(key + "ROLES_0", "reviewer");
            variables.put(key + "ROLES_1", "approver");
        }
        return variables;
    }
}
