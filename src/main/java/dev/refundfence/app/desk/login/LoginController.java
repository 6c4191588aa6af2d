package dev.refundfence.app.desk.login;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskCookie;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.page.Language;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.settings.RefundsProperties;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The login page, and the user's time zone and language. {@link DeskLogins} handles the login itself. */
@Controller
public class LoginController {

    private final RefundsProperties properties;

    LoginController(RefundsProperties properties) {
        this.properties = properties;
    }

    /** Returns the address if it is a page of the desk, and otherwise the Inbox's. This prevents an open redirect. */
    public static String safeRedirectTarget(String address) {
        return address.matches("/desk(/[a-z-]+){0,3}(\\?[\\w%&=.:@+*,/~-]{0,2000})?")
                        && !address.startsWith("/desk/log")
                ? address
                : "/desk";
    }

    @ModelAttribute
    void addLoginMethods(Model model) {
        model.addAttribute("sso", properties.sso().isOn())
                .addAttribute(
                        "passwords",
                        !properties.sso().isOn() || !properties.operators().isEmpty());
    }

    @GetMapping("/desk/login")
    @PreAuthorize("permitAll()")
    String form(
            @RequestParam(defaultValue = "") String next, @RequestParam(defaultValue = "") String why, Model model) {
        model.addAttribute("next", safeRedirectTarget(next)).addAttribute(Notice.ATTRIBUTE, noticeFor(why));
        return "login";
    }

    private static @Nullable Notice noticeFor(String why) {
        return switch (why) {
            case "ended" -> new Notice(Notice.Kind.SUCCESS, message("login.ended"));
            case "unsaved" -> Notice.rejection(message("login.unsaved"));
            case "out" -> new Notice(Notice.Kind.SUCCESS, message("login.out"));
            case "wrong" -> Notice.rejection(message("login.wrong"));
            case "too_many" -> Notice.rejection(message("login.too_many"));
            default -> null;
        };
    }

    /** Works without a login. {@code back} is the page to return to. */
    @PostMapping("/desk/login/language")
    @PreAuthorize("permitAll()")
    String chooseLanguage(
            @RequestParam String language,
            @RequestParam String back,
            HttpServletRequest request,
            HttpServletResponse response) {
        Language.ofTag(language).ifPresent(chosen -> DeskCookie.LANGUAGE.write(request, response, chosen.tag()));
        return "redirect:" + safeRedirectTarget(back);
    }

    @GetMapping("/desk/zone")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String zoneForm(CurrentUser user, Model model) {
        Set<String> zones = new TreeSet<>(List.of("UTC", user.zone().getId()));
        ZoneId.getAvailableZoneIds().stream()
                .filter(zone -> zone.matches("(?!Etc|SystemV).*/.*"))
                .forEach(zones::add);
        model.addAttribute("zones", zones);
        return "zone";
    }

    @PostMapping("/desk/zone")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String chooseZone(
            @RequestParam String zone,
            HttpServletRequest request,
            HttpServletResponse response,
            RedirectAttributes redirect) {
        if (!ZoneId.getAvailableZoneIds().contains(zone)) {
            throw DeskProblem.DESK_ADDRESS.exception("zone.unknown");
        }
        DeskCookie.ZONE.write(request, response, zone);
        Notice.flashSuccess(redirect, message("zone.chosen", zone));
        return "redirect:/desk";
    }

    @GetMapping("/desk/")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String redirectTrailingSlash() {
        return "redirect:/desk";
    }

    // Answers any other path with the desk's "not found" page. The pattern leaves out /desk/static, because Spring asks
    // controllers before it looks for static files. The filter chain asks for a login, except under /desk/login.
    @GetMapping("/desk/{first:(?!static$).+}/**")
    @PreAuthorize("permitAll()")
    String pageNotFound() {
        throw DeskProblem.DESK_NOT_FOUND.exception("failure_page.no_page");
    }
}
