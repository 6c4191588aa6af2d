/** The settings under {@code refunds}, and their validation at startup. */
@NullMarked
package dev.refundfence.app.settings;

import org.jspecify.annotations.NullMarked;
