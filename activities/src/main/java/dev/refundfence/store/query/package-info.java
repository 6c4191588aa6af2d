/** Read-only views of refunds for the HTTP API, the desk and the command line. */
@NullMarked
package dev.refundfence.store.query;

import org.jspecify.annotations.NullMarked;
