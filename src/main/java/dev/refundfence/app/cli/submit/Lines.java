package dev.refundfence.app.cli.submit;

import java.io.Closeable;
import org.jspecify.annotations.Nullable;

/** The lines of a file one after the other, so that a file may have any size. Used by one thread at a time. */
interface Lines extends Closeable {

    /** The next one that is not empty; null at the end, and after a line whose own end cannot be found. */
    @Nullable
    Line next();
}
