/**
 * Creates the schema, and brings the database of any earlier release up to date (docs/how-to/upgrade.md). Only this package knows the
 * tables and words of earlier releases. No class is thread-safe, but processes that migrate one database wait for each other.
 */
@NullMarked
package dev.refundfence.engine.migration;

import org.jspecify.annotations.NullMarked;
