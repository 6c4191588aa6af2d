/** Keeps an uploaded file on disk while it is checked and stored. */
@NullMarked
package dev.refundfence.app.upload;

import org.jspecify.annotations.NullMarked;
