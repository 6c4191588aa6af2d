/** How every command reads the files that people give it; docs/submitting-files.md lists the rules. */
@NullMarked
package dev.refundfence.app.files;

import org.jspecify.annotations.NullMarked;
