package dev.refundfence.app.desk;

import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;

/** The list of everything that waits for a person. */
@Controller
class NeedsMeController {

    @GetMapping("/desk")
    String list() {
        return "needs-me";
    }
}
