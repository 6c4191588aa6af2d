package dev.refundfence.http;

import java.io.Serializable;

/**
 * The body of an error (RFC 9457, {@code application/problem+json}).
 *
 * @param type always {@code about:blank}: the code says which problem it is
 * @param title a short description of the code
 * @param status the HTTP status again
 * @param detail a sentence that names what is wrong and the fix
 * @param code the stable code, {@link ProblemCode#word}
 */
public record Problem(String type, String title, int status, String detail, String code) implements Serializable {}
