package dev.refundfence.ledger.fault;

import org.springframework.context.annotation.Profile;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Ends a request with an injected error response. */
final class InjectedResponse extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final String BAD_GATEWAY_PAGE =
            "<html><head><title>502 Bad Gateway</title></head><body><h1>502 Bad Gateway</h1></body></html>";

    private final transient ResponseEntity<String> response;

    private InjectedResponse(ResponseEntity<String> response) {
        super("an injected fault");
        this.response = response;
    }

    static InjectedResponse tooManyRequests() {
        return new InjectedResponse(ResponseEntity.status(HttpStatus.TOO_MANY_REQUESTS)
                .header(HttpHeaders.RETRY_AFTER, "1")
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .body(problemJson(HttpStatus.TOO_MANY_REQUESTS, "rate_limited")));
    }

    static InjectedResponse internalError() {
        return new InjectedResponse(ResponseEntity.internalServerError()
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .body(problemJson(HttpStatus.INTERNAL_SERVER_ERROR, "fault_on_request")));
    }

    static InjectedResponse badGateway() {
        return new InjectedResponse(ResponseEntity.status(HttpStatus.BAD_GATEWAY)
                .contentType(MediaType.TEXT_HTML)
                .body(BAD_GATEWAY_PAGE));
    }

    private static String problemJson(HttpStatus status, String code) {
        return "{\"title\":\"" + status.getReasonPhrase() + "\",\"status\":" + status.value() + ",\"code\":\"" + code
                + "\"}";
    }

    /** Sends the injected response. It runs before the ledger's own handler, which would treat the exception as unexpected. */
    @RestControllerAdvice
    @Order(Ordered.HIGHEST_PRECEDENCE)
    @Profile({"dev", "test"})
    static class Handler {

        @ExceptionHandler
        ResponseEntity<String> respond(InjectedResponse fault) {
            return fault.response;
        }
    }
}
