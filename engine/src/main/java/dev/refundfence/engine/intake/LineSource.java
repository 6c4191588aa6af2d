package dev.refundfence.engine.intake;

import dev.refundfence.engine.types.Requester;

/** A line of a batch. Not public, because a line may enter only through {@link LineIntake}. */
record LineSource(Requester requester) implements RequestSource {}
