/** The operator API: reviews, resolutions, provider controls, settlement files and undelivered events. */
@NullMarked
package dev.refundfence.app.operator.api;

import org.jspecify.annotations.NullMarked;
