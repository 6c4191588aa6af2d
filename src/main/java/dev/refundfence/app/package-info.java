/** Holds only the class that starts the application. */
@NullMarked
package dev.refundfence.app;

import org.jspecify.annotations.NullMarked;
