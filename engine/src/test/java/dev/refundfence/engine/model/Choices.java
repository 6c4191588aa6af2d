package dev.refundfence.engine.model;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Receives the steps that are possible in a state. Descriptions are lazy, because a search rarely needs them.
 */
interface Choices {

    /** Offers a step that needs no fault. */
    void step(Supplier<String> description, Consumer<World> effect);

    /** Offers a step that is possible only if {@code fault} is enabled. */
    void fault(Fault fault, Supplier<String> description, Consumer<World> effect);

    /** The worker's name in step descriptions. */
    String name(int worker);
}
