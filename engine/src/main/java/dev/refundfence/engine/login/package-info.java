/** The accounts of operators who use single sign-on. */
@NullMarked
package dev.refundfence.engine.login;

import org.jspecify.annotations.NullMarked;
