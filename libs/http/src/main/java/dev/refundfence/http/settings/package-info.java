/** Reads the settings of the application and of the ledger, and rejects those that would have no effect. */
@NullMarked
package dev.refundfence.http.settings;

import org.jspecify.annotations.NullMarked;
