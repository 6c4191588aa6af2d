/** Validates a file of refunds or payments, sends it with retries, and resumes an interrupted run. */
@NullMarked
package dev.refundfence.app.cli.submit;

import org.jspecify.annotations.NullMarked;
