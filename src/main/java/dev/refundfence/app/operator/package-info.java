/** Operators' logins, and the services that the desk and the operator API share. */
@NullMarked
package dev.refundfence.app.operator;

import org.jspecify.annotations.NullMarked;
