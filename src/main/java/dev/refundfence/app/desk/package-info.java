/**
 * The desk: the web application in which operators find, request, approve and decide refunds. This package holds its
 * configuration, security and error pages. Each feature's pages are in a subpackage.
 */
@NullMarked
package dev.refundfence.app.desk;

import org.jspecify.annotations.NullMarked;
