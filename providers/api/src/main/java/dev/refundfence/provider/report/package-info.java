/** What the readers of settlement reports share. */
@NullMarked
package dev.refundfence.provider.report;

import org.jspecify.annotations.NullMarked;
