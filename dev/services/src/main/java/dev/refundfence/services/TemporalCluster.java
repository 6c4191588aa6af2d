package dev.refundfence.services;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Temporal's production server on a MySQL of its own, with the namespace {@code default}. Each node runs all of Temporal's services. Not
 * thread-safe.
 */
public final class TemporalCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Map<String, String> SCHEMA_PATHS =
            Map.of("temporal", "mysql/v8/temporal", "visibility", "mysql/v8/visibility");

    private final Path binFolder;
    private final MysqlNode database;
    private final Path folder = Folders.createTemporary("refunds-temporal-cluster");
    private final List<Integer> frontendPorts = new ArrayList<>();
    private final Map<Integer, ChildProcess> nodes = new HashMap<>();

    private TemporalCluster(Path binFolder, MysqlNode database) {
        this.binFolder = binFolder;
        this.database = database;
    }

    /**
     * Starts a cluster of {@code size} nodes and waits until all answer. The first use on a machine compiles the server.
     *
     * @throws ServiceMissingException without Go or a {@code mysqld}
     */
    public static TemporalCluster start(Progress progress, int size) {
        var cluster = new TemporalCluster(
                compileServerIfMissing(progress),
                MysqlNode.initialise(progress)
                        .orElseThrow(() -> new ServiceMissingException("Temporal's production server needs a mysqld")));
        progress.say("temporal: starting " + size + " production nodes on MySQL, logs in " + cluster.folder);
        cluster.database.setExtraOptions(List.of(
                "--max-connections=500", "--skip-log-bin", "--performance-schema=OFF", "--innodb-buffer-pool-size=1G"));
        cluster.database.start();
        SCHEMA_PATHS.forEach(cluster::createSchema);
        for (int node = 0; node < size; node++) {
            cluster.writeConfig(node);
            cluster.startNode(node);
        }
        new TemporalAdminClient("127.0.0.1:" + cluster.port(0)).registerSearchAttributes();
        return cluster;
    }

    private static Path compileServerIfMissing(Progress progress) {
        Path folder = Folders.create(Folders.cache().resolve("temporal-server"));
        if (!Files.exists(folder.resolve("bin/sql"))) {
            progress.say("compiling Temporal's server into " + folder + ", about ten minutes (once)");
            ChildProcess.run(
                    List.of("" + Folders.home().resolve(".ci/install-temporal-server"), "" + folder),
                    folder.resolve("install.log"),
                    Duration.ofHours(1));
        }
        return folder.resolve("bin");
    }

    private void createSchema(String name, String schema) {
        database.executeSql("CREATE DATABASE " + name);
        for (String step : List.of("setup-schema -v 0.0", "update-schema --schema-name " + schema)) {
            String options = "--ep 127.0.0.1 -p %s -u %s --pl mysql8 --db %s %s"
                    .formatted(database.port(), MysqlNode.USER, name, step);
            ChildProcess.run(
                    Stream.concat(Stream.of("" + binFolder.resolve("sql")), Stream.of(options.split(" ", -1)))
                            .toList(),
                    Map.of("SQL_PASSWORD", database.password()),
                    folder.resolve("schema.log"),
                    TIMEOUT);
        }
    }

    private void writeConfig(int node) {
        frontendPorts.add(Ports.reserveFree());
        Path dynamic = folder.resolve("dynamic.yaml");
        Folders.write(
                dynamic,
                TemporalProcess.DYNAMIC_CONFIG.stream()
                        .map(setting -> setting.replace("=", ": [{value: ") + "}]\n")
                        .collect(Collectors.joining()));
        String stores = SCHEMA_PATHS.keySet().stream()
                .map(name ->
                        ("    %1$s: {sql: {pluginName: mysql8, databaseName: %1$s, connectAddr: \"127.0.0.1:%2$s\","
                                        + " connectProtocol: tcp, user: %3$s, password: \"%4$s\", maxConns: 20, maxIdleConns: 20}}")
                                .formatted(name, database.port(), MysqlNode.USER, database.password()))
                .collect(Collectors.joining("\n"));
        String services = Stream.of("frontend", "matching", "history", "worker")
                .map(name -> "  %s: {rpc: {grpcPort: %s, membershipPort: %s, bindOnLocalHost: true}}"
                        .formatted(
                                name, name.equals("frontend") ? port(node) : Ports.reserveFree(), Ports.reserveFree()))
                .collect(Collectors.joining("\n"));
        Folders.write(LoginFile.recreateOwnerOnly(folder.resolve(node + ".yaml")), """
            log: {stdout: true, level: error}
            persistence:
              defaultStore: temporal
              visibilityStore: visibility
              numHistoryShards: 32
              datastores:
            %s
            global: {membership: {maxJoinDuration: 60s, broadcastAddress: 127.0.0.1}}
            services:
            %s
            clusterMetadata:
              failoverVersionIncrement: 10
              masterClusterName: active
              currentClusterName: active
              clusterInformation:
                active: {enabled: true, initialFailoverVersion: 1, rpcName: frontend, rpcAddress: "127.0.0.1:%s"}
            dynamicConfigClient: {filepath: %s, pollInterval: 60s}
            """.formatted(
                        stores, services, port(0), dynamic));
    }

    /** Starts a node that is not running, and waits until it serves the namespace. Nodes count from 0. */
    public void startNode(int node) {
        List<String> command = List.of(
                "" + binFolder.resolve("server"),
                "--config-file",
                "" + folder.resolve(node + ".yaml"),
                "--allow-no-auth",
                "start");
        ChildProcess child = ChildProcess.start(
                new ChildProcess.Command(
                        "temporal", command, TemporalProcess.GO_ENVIRONMENT, folder.resolve(node + ".log")),
                Duration.ofSeconds(15));
        nodes.put(node, child);
        child.awaitReady(
                port(node), TIMEOUT, new TemporalAdminClient("127.0.0.1:" + port(node))::tryToRegisterNamespace);
    }

    /** The port of the node's frontend service, on the loopback address. */
    public int port(int node) {
        return frontendPorts.get(node);
    }

    public void kill(int node) {
        Objects.requireNonNull(nodes.get(node)).kill();
    }

    /** Suspends (true) or resumes (false) the node's process, to simulate a stalled machine. */
    public void setSuspended(int node, boolean suspended) {
        Objects.requireNonNull(nodes.get(node)).setSuspended(suspended);
    }

    public List<ProcessHandle> processes() {
        return Stream.concat(
                        nodes.values().stream().flatMap(node -> ProcessHandle.of(node.pid()).stream()),
                        database.process().stream())
                .toList();
    }

    @Override
    public void close() {
        nodes.values().forEach(ChildProcess::kill);
        database.close();
    }
}
