package dev.refundfence.spring;

import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the outbox tests on H2, which applications use in their own tests. */
@Tag("slow")
class OutboxOnH2Test extends OutboxSuite {

    @Override
    List<String> database() {
        return List.of("jdbc:h2:mem:shop", "sa", "");
    }
}
