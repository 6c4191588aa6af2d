/** Support for the Spring Boot tests of an application that uses the starter. */
@NullMarked
package dev.refundfence.spring.test;

import org.jspecify.annotations.NullMarked;
