package dev.refundfence.app.cli;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Where the desk is and who asks. From the environment, else from the stack that is up; never from arguments, which every process of the
 * machine can read.
 */
record OperatorLogin(String url, String name, String password) {

    private static final Pattern LOOPBACK = Pattern.compile("http://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

    /** Refuses what is missing with an {@link IllegalArgumentException} that names the variable. */
    static OperatorLogin find(Map<String, String> given, Path folder) {
        String url = ApplicationUrl.find(given, folder);
        if (!url.startsWith("https://") && !LOOPBACK.matcher(url).matches()) {
            throw new IllegalArgumentException(
                    "REFUNDS_URL must begin with https:// unless it names this machine (127.0.0.1, [::1], localhost):"
                            + " your password would travel unencrypted");
        }
        String name = given.get("REFUNDS_OPERATOR");
        String password = given.get("REFUNDS_OPERATOR_PASSWORD");
        if (name != null && password != null) {
            return new OperatorLogin(url, name, password);
        }
        return LocalStack.running(folder).stream()
                .flatMap(stack -> stack.operators().stream())
                .filter(operator -> name == null || operator.name().equals(name))
                .findFirst()
                .map(operator -> new OperatorLogin(url, operator.name(), operator.secret()))
                .orElseThrow(() -> new IllegalArgumentException("who are you? Set "
                        + (name == null ? "REFUNDS_OPERATOR and " : "")
                        + "REFUNDS_OPERATOR_PASSWORD, or start a stack with ./refunds up, which has operators"));
    }

    /** Without the password. */
    @Override
    public String toString() {
        return name + " at " + url;
    }
}
