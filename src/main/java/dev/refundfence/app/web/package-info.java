/** What all of the application's controllers share: each handler's rule decides who may call it, and a handler without one is denied. */
@NullMarked
package dev.refundfence.app.web;

import org.jspecify.annotations.NullMarked;
