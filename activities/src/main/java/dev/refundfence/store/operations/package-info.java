/**
 * What keeps the installation running: failover detection, provider controls, standstills, backlog counts, consistency
 * checks, sign-on accounts and the erasure of personal content.
 */
@NullMarked
package dev.refundfence.store.operations;

import org.jspecify.annotations.NullMarked;
