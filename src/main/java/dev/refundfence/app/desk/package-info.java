/** The desk's pages, for operators with a browser. */
@NullMarked
package dev.refundfence.app.desk;

import org.jspecify.annotations.NullMarked;
