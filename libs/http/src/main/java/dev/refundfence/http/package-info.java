/** Authentication, body parsing, error responses and OpenAPI documentation for signed HTTP requests. */
@NullMarked
package dev.refundfence.http;

import org.jspecify.annotations.NullMarked;
