package dev.refundfence.app.reviews;

import dev.refundfence.app.RateLimits;
import dev.refundfence.http.CallProblem;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.StrictJson;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.Providers;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.Change;
import dev.refundfence.store.operations.ServerIdentity;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** How providers are switched: whether refunds are sent to them, and how many calls a second they get. */
@RestController
@RequestMapping(path = "/operator/v1/providers/{provider}", produces = MediaType.APPLICATION_JSON_VALUE)
class ProvidersController {

    private static final Logger LOG = LoggerFactory.getLogger(ProvidersController.class);

    private final Providers providers;
    private final ProviderControls switches;
    private final ServerIdentity server;
    private final RateLimits budgets;

    ProvidersController(Providers providers, ProviderControls switches, ServerIdentity server, RateLimits budgets) {
        this.providers = providers;
        this.switches = switches;
        this.server = server;
        this.budgets = budgets;
    }

    /** The account is the one that this instance is configured for; null where it does not know the provider any more. */
    record Switched(
            String provider,
            boolean sendsPaused,
            @Nullable String pauseReason,
            @Nullable Double callsPerSecond,
            @Nullable String account,
            @Nullable String changedBy,
            @Nullable Instant changedAt) {}

    @GetMapping
    String show(@PathVariable String provider) {
        return told(known(provider));
    }

    @PutMapping
    String change(@PathVariable String provider, HttpServletRequest request, Authentication operator) {
        SwitchBody body = RequestReader.readBody(request, SwitchBody.class);
        requireRole(operator, body);
        known(provider);
        ProviderControl.Change change = body.change();
        ProviderControl.By by = new ProviderControl.By(operator.getName(), body.why());
        if (body.isResume()) {
            settleServer(provider, body, by);
        }
        ProviderControl changed = switches.change(provider, change, by);
        budgets.hold(changed);
        LOG.info("{} is switched by {}: {}", provider, by.who(), changed);
        return told(changed);
    }

    // To stop is everybody's business; what lets more calls out than before is not one reviewer's alone.
    private static void requireRole(Authentication operator, SwitchBody body) {
        boolean approves = operator.getAuthorities().stream().anyMatch(role -> "approver".equals(role.getAuthority()));
        if (!approves && !body.isOnlyPause()) {
            throw new ProblemException(
                    OperatorProblem.ROLE_MISSING, "a reviewer may pause; an approver resumes and sets budgets");
        }
    }

    // Sends would not begin anyway. To adopt a server says that somebody knows what the failover lost.
    private void settleServer(String provider, SwitchBody body, ProviderControl.By by) {
        if (body.adoptsServer()) {
            // Where it is no other one the operator alone knows why, and has paused sends.
            if (!server.isNew() && !switches.of(provider).sendsPaused()) {
                throw StrictJson.invalid("new_database: sends go on, and the database is on the server that we know;"
                        + " if an older state was restored, pause sends first");
            }
            LOG.warn("the database is adopted; {} refunds are looked up before they are sent", server.adopt(by));
        } else if (server.isNew()) {
            throw new ProblemException(
                    OperatorProblem.DATABASE_CHANGED,
                    "the database is on another server, which may lack what was committed last: resume with"
                            + " new_database (--new-database) once that is settled");
        }
    }

    // One that is not configured any more can still be paused, which only a resume ends.
    private ProviderControl known(String provider) {
        ProviderControl now = switches.of(provider);
        if (providers.find(provider) == null && now.changedBy() == null) {
            throw new ProblemException(
                    CallProblem.NOT_FOUND, "there is no such provider; configured are " + providers.names());
        }
        return now;
    }

    private String told(ProviderControl now) {
        ProviderGateway gateway = providers.find(now.provider());
        return OperatorJson.write(new Switched(
                now.provider(),
                now.sendsPaused(),
                now.pauseReason(),
                budgets.of(now),
                gateway == null ? null : gateway.account(),
                now.changedBy(),
                now.changedAt()));
    }

    /** What is to be switched for a provider, and why. {@code newDatabase}: the resume takes the database's new server for good. */
    record SwitchBody(
            @Nullable Boolean sendsPaused,
            @Nullable Double callsPerSecond,
            @Nullable Boolean newDatabase,
            @Nullable String reason) {

        // The column has three places after the point; nobody pays a provider that takes more calls than that.
        private static final double LEAST = 0.001;
        private static final double MOST = 100_000;

        Change change() {
            if (sendsPaused == null && callsPerSecond == null) {
                throw StrictJson.invalid("give sends_paused, calls_per_second or both");
            }
            if (callsPerSecond != null && !(callsPerSecond >= LEAST && callsPerSecond <= MOST)) {
                throw StrictJson.invalid("calls_per_second must be more than zero and at most 100000;"
                        + " to stop sends, give sends_paused: look-ups must go on");
            }
            if (adoptsServer() && !isResume()) {
                throw StrictJson.invalid("new_database goes with \"sends_paused\": false only");
            }
            return new Change(sendsPaused, callsPerSecond);
        }

        boolean isResume() {
            return Boolean.FALSE.equals(sendsPaused);
        }

        boolean isOnlyPause() {
            return Boolean.TRUE.equals(sendsPaused) && callsPerSecond == null;
        }

        boolean adoptsServer() {
            return Boolean.TRUE.equals(newDatabase);
        }

        String why() {
            return ResolutionBody.text("reason", reason);
        }
    }
}
