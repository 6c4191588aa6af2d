package dev.refundfence.app.desk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.app.operator.Logins;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.app.reviews.RequestRules;
import dev.refundfence.app.settings.RefundsProperties;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URLDecoder;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** The browser's way to the issuer of a single sign-on, and back. */
@Controller
class SignOnController {

    private static final String BACK = "/desk/login/back";

    private final SingleSignOn sso;
    private final Sessions sessions;
    private final Logins logins;
    private final boolean isOn;

    SignOnController(SingleSignOn sso, Sessions sessions, Logins logins, RefundsProperties properties) {
        this.logins = logins;
        this.sso = sso;
        this.sessions = sessions;
        this.isOn = properties.sso().isOn();
    }

    @GetMapping("/desk/login/sso")
    ResponseEntity<Void> begin(
            @RequestParam(defaultValue = "") String next, HttpServletRequest request, HttpServletResponse response) {
        String secret = Sessions.newToken();
        String address = sso.loginAddress(secret, back(request));
        DeskCookie.SIGN_ON.write(request, response, secret + ":" + Reader.encode(LoginController.ownPage(next)));
        return ResponseEntity.status(HttpStatus.SEE_OTHER)
                .header(HttpHeaders.LOCATION, address)
                .build();
    }

    @GetMapping(BACK)
    String finish(
            @RequestParam(defaultValue = "") String code,
            @RequestParam(defaultValue = "") String state,
            HttpServletRequest request,
            HttpServletResponse response) {
        String back = back(request);
        String begun = DeskCookie.SIGN_ON.read(request);
        DeskCookie.SIGN_ON.write(request, response, "");
        if (code.isBlank() || !begun.matches("\\p{XDigit}{64}:([\\w.*+-]|%\\p{XDigit}{2})*+")) {
            throw DeskProblem.DESK_SIGN_ON.because("login.sso_refused");
        }
        String[] secretAndNext = begun.split(":", 2);
        SingleSignOn.Grant grant;
        try {
            // Each try is a request to the issuer with our credentials, and any stranger can make one.
            grant = logins.withinLimit(
                    RequestRules.sender(request), () -> sso.logIn(secretAndNext[0], back, code, state));
        } catch (Logins.TooManyException tooMany) {
            throw DeskProblem.DESK_TOO_MANY.because("login.sso_too_many");
        }
        if (sso.login(grant.claims()).roles().isEmpty()) {
            throw DeskProblem.DESK_ROLE.because("login.sso_no_role");
        }
        sessions.end(DeskCookie.SESSION.read(request));
        DeskCookie.SESSION.write(request, response, sessions.start(grant));
        return "redirect:" + LoginController.ownPage(URLDecoder.decode(secretAndNext[1], UTF_8));
    }

    private String back(HttpServletRequest request) {
        if (!isOn) {
            throw DeskProblem.DESK_NOT_FOUND.because("login.no_sso");
        }
        return ServletUriComponentsBuilder.fromContextPath(request)
                .path(BACK)
                .build()
                .toUriString();
    }
}
