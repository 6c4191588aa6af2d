/** The HTTP client that the commands use to reach the application. */
@NullMarked
package dev.refundfence.app.cli.call;

import org.jspecify.annotations.NullMarked;
