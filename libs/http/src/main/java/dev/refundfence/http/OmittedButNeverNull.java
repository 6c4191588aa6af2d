package dev.refundfence.http;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an optional field whose absence has a meaning of its own, so that {@link StrictJson} rejects an explicit {@code null} for it. For
 * example,
 * JavaScript writes a number that it could not parse as {@code null}. Only the fields of a body's outermost record are checked.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface OmittedButNeverNull {}
