/** The settings under {@code refunds}, and the checks that reject a start with wrong ones. */
@NullMarked
package dev.refundfence.app.settings;

import org.jspecify.annotations.NullMarked;
