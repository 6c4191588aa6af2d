/** The accounts of operators who use single sign-on, and the forms that operators have submitted. */
@NullMarked
package dev.refundfence.engine.login;

import org.jspecify.annotations.NullMarked;
