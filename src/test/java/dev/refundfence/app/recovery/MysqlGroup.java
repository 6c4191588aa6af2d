package dev.refundfence.app.recovery;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Ports;
import java.util.List;
import java.util.UUID;

/** A real replication group of three, whose first member is the primary at the start. */
record MysqlGroup(List<MysqlNode> members) implements AutoCloseable {
    static final String GRANT = "GRANT SELECT ON performance_schema.replication_group_member_stats TO refunds_app";

    static MysqlGroup start() {
        MysqlNode first = MysqlNode.initialise(Servers.PROGRESS).orElseGet(() -> abort("there is no mysqld"));
        List<MysqlNode> members = List.of(first, first.copy(), first.copy());
        List<String> addresses = members.stream()
                .map(member -> "127.0.0.1:" + Ports.reserveFree())
                .toList();
        String group = UUID.randomUUID().toString();
        for (int i = 0; i < members.size(); i++) {
            members.get(i)
                    .setExtraOptions(List.of(
                            "--max-connections=500",
                            "--innodb-buffer-pool-size=1G",
                            "--plugin-load-add=group_replication.so",
                            "--group-replication-group-name=" + group,
                            "--group-replication-local-address=" + addresses.get(i),
                            "--group-replication-group-seeds=" + String.join(",", addresses),
                            "--group-replication-ip-allowlist=127.0.0.1",
                            "--group-replication-recovery-get-public-key=ON",
                            "--group-replication-start-on-boot=OFF"));
            members.get(i).start();
            join(members.get(i), i == 0);
        }
        return new MysqlGroup(members);
    }

    static void join(MysqlNode member, boolean bootstraps) {
        member.executeSql(
                "SET GLOBAL group_replication_bootstrap_group = " + (bootstraps ? "ON" : "OFF"),
                "START GROUP_REPLICATION USER = '%s', PASSWORD = '%s'".formatted(MysqlNode.USER, member.password()),
                "SET GLOBAL group_replication_bootstrap_group = OFF");
    }

    /** The running members but this one. */
    List<MysqlNode> others(MysqlNode member) {
        return members.stream()
                .filter(other -> other.isRunning() && !other.equals(member))
                .toList();
    }

    /** Waits until a member other than the installation's primary takes writes, and routes the installation to it. */
    void followElection(Installation installation) {
        List<MysqlNode> candidates = others(installation.primary());
        installation.await("an election", () -> candidates.stream().anyMatch(MysqlGroup::isWritable));
        installation.routeTo(
                candidates.stream().filter(MysqlGroup::isWritable).findFirst().orElseThrow());
    }

    void awaitAllOnline(Installation installation) {
        String online =
                "SELECT COUNT(*) FROM performance_schema.replication_group_members WHERE member_state = 'ONLINE'";
        installation.await("three members", () -> installation.query(online).equals("3"));
    }

    private static boolean isWritable(MysqlNode member) {
        return "0".equals(member.executeSql("SELECT @@read_only"));
    }

    @Override
    public void close() {
        members.forEach(MysqlNode::close);
    }
}
