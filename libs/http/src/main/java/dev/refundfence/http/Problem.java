package dev.refundfence.http;

import java.io.Serializable;

/**
 * The body of an error (RFC 9457, {@code application/problem+json}).
 *
 * @param type always {@code about:blank}: the code says which problem it is
 * @param detail a sentence that names what is wrong and the fix
 */
public record Problem(String type, String title, int status, String detail, String code) implements Serializable {}
