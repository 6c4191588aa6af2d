/** The Spring Boot starter, with which an application requests refunds inside its own transactions. */
@NullMarked
package dev.refundfence.spring;

import org.jspecify.annotations.NullMarked;
