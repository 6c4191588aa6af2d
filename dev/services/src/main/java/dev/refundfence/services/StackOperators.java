package dev.refundfence.services;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * The operator accounts of a local stack. There are two, because one operator's decision on a refund must be approved by another.
 */
public record StackOperators(Operator first, Operator second) {

    private static final int SECRET_LENGTH = 40;

    /** A login for the operators' web pages and HTTP API; {@code secret} is its password. */
    public record Operator(String name, String secret) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return name;
        }
    }

    /** Takes the passwords from the {@link LoginFile} of an earlier start, and generates those that it lacks. */
    static StackOperators restoreOrGenerate(Properties logins) {
        return new StackOperators(operator("operator", logins), operator("second-operator", logins));
    }

    private static Operator operator(String name, Properties logins) {
        return new Operator(
                name, logins.getProperty(LoginFile.OPERATOR_PREFIX + name, Randoms.alphanumeric(SECRET_LENGTH)));
    }

    /** The environment variables that configure both operators in the application, with a new key for their browser sessions. */
    Map<String, String> variables() {
        Map<String, String> variables = new HashMap<>();
        variables.put("REFUNDS_DESK_SESSION_KEY", Randoms.alphanumeric(SECRET_LENGTH));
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
