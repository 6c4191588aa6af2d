/** Lists what needs an operator, and applies the resolutions that operators propose and approve. */
@NullMarked
package dev.refundfence.engine.review;

import org.jspecify.annotations.NullMarked;
