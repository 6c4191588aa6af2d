package dev.refundfence.spring;

import org.jspecify.annotations.Nullable;

/** The application's settings for Refund Fence are missing or invalid. The message lists each affected property, but never a secret. */
final class InvalidSettingsException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    InvalidSettingsException(String message) {
        this(message, null);
    }

    InvalidSettingsException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
