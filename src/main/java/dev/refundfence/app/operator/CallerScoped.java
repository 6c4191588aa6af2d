package dev.refundfence.app.operator;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Opens a handler to operators whose accounts are limited to some callers. Add it only if the checks of {@link CallerAccessInterceptor}
 * keep the handler away from other callers' data. {@code CallerAccessTest} then requires a test request that proves this.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface CallerScoped {}
