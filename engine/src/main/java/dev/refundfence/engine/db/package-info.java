/** Connection pools, transactions, the database clock, migrations and start-up checks. */
@NullMarked
package dev.refundfence.engine.db;

import org.jspecify.annotations.NullMarked;
