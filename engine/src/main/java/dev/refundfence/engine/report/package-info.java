/** Lists, searches and gauges for the APIs and the desk, the consistency check, and the erasure of personal content. */
@NullMarked
package dev.refundfence.engine.report;

import org.jspecify.annotations.NullMarked;
