/** The desk: the web application in which operators find, request, approve and decide refunds. */
@NullMarked
package dev.refundfence.app.desk;

import org.jspecify.annotations.NullMarked;
