/** The only writer of refund state: every change is made under the row's lock and fenced. */
@NullMarked
package dev.refundfence.store;

import org.jspecify.annotations.NullMarked;
