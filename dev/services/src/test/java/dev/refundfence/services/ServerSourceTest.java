package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ServerSourceTest {

    /** Every module chooses in the same way, and this module is built first, so its line speaks for the whole build. */
    @Test
    @Tag("service")
    void database_and_temporal_servers_start_on_this_machine() {
        String servers = DatabaseServer.shared() + " and " + TemporalServer.shared();
        TestSession.announce("servers: " + servers);

        assertThat(servers).containsPattern("(MySQL|MariaDB) \\d.* and Temporal");
    }

    @Test
    void user_can_choose_to_get_servers_from_docker_or_conda_forge() {
        assertThat(ServerSource.parse("")).containsExactly(ServerSource.values());
        assertThat(ServerSource.parse("conda-forge, docker"))
                .containsExactly(ServerSource.CONDA_FORGE, ServerSource.DOCKER);
    }

    @Test
    void error_lists_valid_choices_when_server_source_is_unknown() {
        assertThatThrownBy(() -> ServerSource.parse("podman"))
                .hasMessageContainingAll("TEST_SERVERS", "podman", "docker,path,conda-forge,download,embedded");
    }
}
