package dev.refundfence.store.database;

import java.time.Instant;

/** The last row of a page, in a list that is ordered by a time and then by id. */
public record PageCursor(Instant since, long id) {}
