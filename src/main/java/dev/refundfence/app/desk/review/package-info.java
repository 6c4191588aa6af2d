/** The inbox, and the pages on which operators decide and approve. */
@NullMarked
package dev.refundfence.app.desk.review;

import org.jspecify.annotations.NullMarked;
