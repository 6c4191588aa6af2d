/** What operators can do, for the desk and the API alike. */
@NullMarked
package dev.refundfence.app.operator;

import org.jspecify.annotations.NullMarked;
