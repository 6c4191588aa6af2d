/** The desk's login and sessions. */
@NullMarked
package dev.refundfence.app.desk.login;

import org.jspecify.annotations.NullMarked;
