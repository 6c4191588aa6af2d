/** The Providers page: each provider's health and controls. */
@NullMarked
package dev.refundfence.app.desk.provider;

import org.jspecify.annotations.NullMarked;
