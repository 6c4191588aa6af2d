package dev.refundfence.spring;

import org.jspecify.annotations.Nullable;

/** The starter cannot reach Refund Fence with the application's settings. The message names each property, and never a secret. */
final class InvalidSettingsException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    InvalidSettingsException(String message) {
        this(message, null);
    }

    InvalidSettingsException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
