/** Connection pools, transactions, the database clock, migrations and startup checks. */
@NullMarked
package dev.refundfence.engine.db;

import org.jspecify.annotations.NullMarked;
