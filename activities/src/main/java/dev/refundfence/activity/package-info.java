/** The Temporal activities, which connect the workflow to the store and the providers. */
@NullMarked
package dev.refundfence.activity;

import org.jspecify.annotations.NullMarked;
