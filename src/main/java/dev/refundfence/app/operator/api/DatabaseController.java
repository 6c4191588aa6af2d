package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.engine.db.Seal;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.failover.MoveRefusedException;
import dev.refundfence.engine.failover.NamespaceBinding;
import dev.refundfence.engine.failover.PlannedMove;
import dev.refundfence.engine.failover.PlannedMove.Destination;
import dev.refundfence.engine.failover.PlannedMove.SealStatus;
import dev.refundfence.http.ProblemException;
import java.security.Principal;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Seals and unseals the database, for a planned move to another server. */
@RestController
@RequestMapping(path = "/operator/v1/database", produces = MediaType.APPLICATION_JSON_VALUE)
class DatabaseController {

    private final PlannedMove move;

    DatabaseController(PlannedMove move) {
        this.move = move;
    }

    /**
     * The request to stop all writes to the database.
     *
     * @param reason Why, in at most 500 characters.
     */
    record SealBody(@Nullable String reason) {}

    /**
     * The request to go on with a sealed database. Without one of the two flags, it must be on a new server.
     *
     * @param sameServer Go on with the server that was sealed.
     * @param restored Open a backup that was taken under a seal, on any server. It must then be adopted.
     * @param reason Why, in at most 500 characters.
     */
    record UnsealBody(
            @Nullable Boolean sameServer,
            @Nullable Boolean restored,
            @Nullable String reason) {

        Destination toDestination() {
            if (Boolean.TRUE.equals(restored)) {
                return Destination.RESTORED;
            }
            return Boolean.TRUE.equals(sameServer) ? Destination.SAME_SERVER : Destination.NEW_SERVER;
        }
    }

    /**
     * Whether the database is sealed.
     *
     * @param phase One of open, sealing and sealed.
     * @param server The server that this instance has reached.
     * @param token What the new server must show in the table database_seal; null while the database is open.
     * @param sealedServer The server on which the database was sealed; null unless it is sealed.
     * @param sealedAt Null unless the database is sealed.
     */
    record SealResponse(
            String phase,
            String server,
            @Nullable String token,
            @Nullable String sealedServer,
            @Nullable Instant sealedAt) {

        static SealResponse of(SealStatus status) {
            Seal seal = status.seal();
            return new SealResponse(
                    seal.phase().word(), status.server(), seal.token(), seal.sealedServer(), seal.sealedAt());
        }
    }

    /** Shows whether the database is sealed, and which server this instance has reached (see docs/how-to/move-the-database.md). */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    SealResponse getDatabaseSeal() {
        return SealResponse.of(move.status());
    }

    /** Stops new calls to providers, and seals the database once none is in flight. Repeat the request while the phase is sealing. */
    @PostMapping("/seal")
    @PreAuthorize("hasRole('APPROVER')")
    SealResponse sealDatabase(@RequestBody SealBody body, Principal operator) {
        var by = new AuditInfo(operator.getName(), ResolutionBody.requireText("reason", body.reason()));
        return statusOrProblem(() -> move.seal(by));
    }

    /** Opens the sealed database on the server that its address now leads to. */
    @PostMapping("/unseal")
    @PreAuthorize("hasRole('APPROVER')")
    SealResponse unsealDatabase(@RequestBody UnsealBody body, Principal operator) {
        var by = new AuditInfo(operator.getName(), ResolutionBody.requireText("reason", body.reason()));
        return statusOrProblem(() -> move.unseal(body.toDestination(), by));
    }

    private static SealResponse statusOrProblem(Supplier<SealStatus> step) {
        try {
            return SealResponse.of(step.get());
        } catch (MoveRefusedException e) {
            throw new ProblemException(OperatorProblem.MOVE_REFUSED, String.valueOf(e.getMessage()));
        } catch (NamespaceBinding.UnavailableException e) {
            throw new ProblemException(
                    OperatorProblem.TEMPORAL_UNAVAILABLE,
                    "a seal is recorded in Temporal too; try again: " + e.getMessage());
        }
    }
}
