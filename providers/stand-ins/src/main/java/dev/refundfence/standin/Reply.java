package dev.refundfence.standin;

/**
 * A stand-in's reply.
 *
 * @param status zero if the connection is closed without one
 * @param replayed whether it is the stored reply to an earlier request
 */
public record Reply(int status, String body, boolean replayed) {

    static final Reply NONE = new Reply(0, "");

    Reply(int status, String body) {
        this(status, body, false);
    }
}
