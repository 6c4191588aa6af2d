/** The searchable lists: Find and the audit log. */
@NullMarked
package dev.refundfence.app.desk.report;

import org.jspecify.annotations.NullMarked;
