package dev.refundfence.ledger.http;

import dev.refundfence.ledger.book.EntryResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of a list; {@code nextCursor} is null on the last one. */
public record Page(List<EntryResult> items, @Nullable String nextCursor) {}
