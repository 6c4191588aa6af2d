/** Provider controls, adoption of a database server, standstills, backlog counts and the audit of our records. */
@NullMarked
package dev.refundfence.store.operations;

import org.jspecify.annotations.NullMarked;
