/** Signs and verifies HTTP requests with one fixed profile of RFC 9421. */
@NullMarked
package dev.refundfence.signature;

import org.jspecify.annotations.NullMarked;
