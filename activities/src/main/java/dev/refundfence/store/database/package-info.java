/** Connection pools, transactions, the database clock, migrations and start-up checks. */
@NullMarked
package dev.refundfence.store.database;

import org.jspecify.annotations.NullMarked;
