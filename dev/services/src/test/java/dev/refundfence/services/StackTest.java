package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real database and Temporal; the ledger and the application are {@link FakeService}. */
@Tag("service")
class StackTest {
    private static final SchemaAccess.Migration NO_MIGRATION = (url, owner, ownerPassword, user, password) -> {};

    @TempDir
    Path home;

    /** A stack in a JVM of its own that can be stopped and killed. */
    static final class Owner {
        public static void main(String[] arguments) {
            Stack stack = Stack.start(
                    Progress.printingTo(System.out), StackPlan.temporary(Path.of(arguments[0])), NO_MIGRATION);
            long first = stack.application().process().orElseThrow().pid();
            stack.application().kill();
            stack.application().start();
            if (stack.application().process().orElseThrow().pid() == first) {
                throw new IllegalStateException("the application was not killed");
            }
            Instance second = stack.addApplication();
            second.start();
            second.suspend();
            second.resume();
            second.stop();
            second.start();
            System.out.println("stack is up " + stack.addresses());
        }
    }

    @Test
    @Tag("slow")
    void stopping_or_killing_local_services_leaves_no_process_running() throws Exception {
        FakeService.packInto(home);
        Files.copy(Folders.home().resolve("docker-compose.yml"), home.resolve("docker-compose.yml"));
        // So that nothing is installed a second time.
        Files.createSymbolicLink(
                Folders.create(home.resolve(".cache")).resolve("conda-forge"),
                Folders.create(Folders.cache().resolve("conda-forge")));
        Process stopped = owner();
        List<ProcessHandle> parts = parts(stopped);
        stopped.destroy();
        assertGone(parts);
        assertThat(stopTime("application.log")).isLessThan(stopTime("ledger.log"));
        assertThat(log("application-2.log"))
                .filteredOn(line -> line.startsWith("stopped at "))
                .as("stopped by name, and with the stack")
                .hasSize(2);
        assertThat(log("application.log"))
                .contains("arguments serve")
                .anyMatch(line -> line.startsWith("REFUNDS_DB_URL=jdbc:mysql://127.0.0.1:"))
                .anyMatch(line -> line.matches("REFUNDS_CALLERS_SHOP_SECRETS_0=\\w{32,}"))
                .anyMatch(line -> line.startsWith("REFUNDS_PROVIDERS_LEDGER_BASE_URL=http://127.0.0.1:"));

        Process killed = owner();
        List<ProcessHandle> others = parts(killed);
        killed.destroyForcibly();
        assertGone(others);
    }

    @Test
    void error_says_which_setting_to_change_when_port_is_busy() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Map<StackPort, Integer> ports = StackPort.reserveFreePorts();
            ports.put(StackPort.LEDGER, taken.getLocalPort());
            StackPlan plan = new StackPlan(home, ports, TemporalOptions.Storage.MEMORY, Map.of());
            assertThatThrownBy(() -> Stack.start(line -> {}, plan, NO_MIGRATION))
                    .isInstanceOf(ServiceMissingException.class)
                    .hasMessageContaining("port " + taken.getLocalPort())
                    .hasMessageContaining("STACK_LEDGER_PORT");
        }
    }

    @Test
    void error_identifies_setting_that_has_invalid_port() {
        assertThatThrownBy(() -> StackPort.choose(Map.of("STACK_TEMPORAL_PORT", "70000"), home))
                .hasMessageContaining("STACK_TEMPORAL_PORT")
                .hasMessageContaining("70000");
        assertThat(StackPort.choose(Map.of(), home)).containsEntry(StackPort.APPLICATION, 8080);
    }

    @Test
    void restart_keeps_ports_unless_overridden() {
        Map<StackPort, Integer> first = StackPort.choose(Map.of("STACK_LEDGER_PORT", "0"), home);
        StackPort.save(first, home);

        assertThat(StackPort.choose(Map.of(), home)).isEqualTo(first);
        assertThat(StackPort.choose(Map.of("STACK_LEDGER_PORT", "0"), home)).isEqualTo(first);
        assertThat(StackPort.choose(Map.of("STACK_LEDGER_PORT", "9000"), home)).containsEntry(StackPort.LEDGER, 9000);
    }

    @Test
    void restart_does_not_switch_ports_when_the_saved_port_is_busy() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            StackPort.save(Map.of(StackPort.LEDGER, taken.getLocalPort()), home);

            assertThat(StackPort.choose(Map.of(), home)).containsEntry(StackPort.LEDGER, taken.getLocalPort());
            assertThat(StackPort.choose(Map.of("STACK_LEDGER_PORT", "0"), home).get(StackPort.LEDGER))
                    .isNotIn(0, taken.getLocalPort());
        }
    }

    @Test
    void restart_keeps_secrets() {
        var schema = new SchemaAccess("url", "owner", "owner-password", "user", "password");
        StackSettings first = new StackSettings(StackPlan.temporary(home), schema, schema);
        LoginFile.save(home, first);

        StackSettings next = new StackSettings(StackPlan.temporary(home), schema, schema);
        StackSettings other = new StackSettings(StackPlan.temporary(home.resolve("other")), schema, schema);

        assertThat(next.caller).isEqualTo(first.caller).isNotEqualTo(other.caller);
        assertThat(next.operators).isEqualTo(first.operators).isNotEqualTo(other.operators);
        assertThat(next.shopDatabasePassword).isEqualTo(first.shopDatabasePassword);
        assertThat(next.ledgerSecret).isEqualTo(first.ledgerSecret);
    }

    private Process owner() throws IOException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        return new ProcessBuilder(
                        java.toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-Drefunds.home=" + home,
                        Owner.class.getName(),
                        home.resolve("stack").toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.resolve("owner.log").toFile()))
                .start();
    }

    /** Waits until the stack is up, and gives all its processes. */
    private List<ProcessHandle> parts(Process owner) {
        while (owner.isAlive() && !isUp()) {
            Processes.sleepBetweenPolls();
        }
        assertThat(Folders.readLines(home.resolve("owner.log"))).anyMatch(line -> line.startsWith("stack is up"));
        Folders.delete(home.resolve("owner.log"));
        return owner.descendants().toList();
    }

    private boolean isUp() {
        return Folders.readLines(home.resolve("owner.log")).stream().anyMatch(line -> line.startsWith("stack is up"));
    }

    private static void assertGone(List<ProcessHandle> processes) throws Exception {
        assertThat(processes).hasSizeGreaterThanOrEqualTo(2);
        for (ProcessHandle process : processes) {
            process.onExit().get(Duration.ofSeconds(40).toSeconds(), TimeUnit.SECONDS);
        }
    }

    private List<String> log(String name) {
        return Folders.readLines(home.resolve("stack").resolve(name));
    }

    private long stopTime(String name) {
        return log(name).stream()
                .filter(line -> line.startsWith("stopped at "))
                .mapToLong(line -> Long.parseLong(line.substring("stopped at ".length())))
                .max()
                .orElseThrow();
    }
}
