/** The formats of settlement files. */
@NullMarked
package dev.refundfence.app.reports;

import org.jspecify.annotations.NullMarked;
