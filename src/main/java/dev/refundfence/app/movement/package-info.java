/** Money movements as the operator API, the desk's export and the command line show them. */
@NullMarked
package dev.refundfence.app.movement;

import org.jspecify.annotations.NullMarked;
