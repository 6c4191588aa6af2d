/** Text for and from people: tables for a terminal, and typed amounts. */
@NullMarked
package dev.refundfence.app.text;

import org.jspecify.annotations.NullMarked;
