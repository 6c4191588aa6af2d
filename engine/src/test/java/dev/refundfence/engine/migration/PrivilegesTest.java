package dev.refundfence.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class PrivilegesTest {

    @Test
    void jdbc_url_selects_database_schema() {
        assertThat(Privileges.schemaNameIn("jdbc:mysql://h:3306/refunds?a=b/c")).isEqualTo("refunds");
        assertThat(Privileges.schemaNameIn("jdbc:mysql://h/refunds")).isEqualTo("refunds");
        assertThatThrownBy(() -> Privileges.schemaNameIn("jdbc:mysql://h:3306/?a=b"))
                .hasMessageContaining("must include a schema name");
    }
}
