/** What the desk's pages share: the current user, messages, labels, filters, notices and CSV exports. */
@NullMarked
package dev.refundfence.app.desk.page;

import org.jspecify.annotations.NullMarked;
