package dev.refundfence.spring;

import java.util.List;
import org.junit.jupiter.api.Tag;

/** H2 is where a shop's own tests run. */
@Tag("slow")
class OutboxOnH2Test extends OutboxSuite {

    @Override
    List<String> database() {
        return List.of("jdbc:h2:mem:shop", "sa", "");
    }
}
