package dev.refundfence.ledger.http;

import dev.refundfence.http.Created;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictJson;
import dev.refundfence.ledger.book.Wallet;
import dev.refundfence.ledger.book.Wallets;
import dev.refundfence.ledger.book.Wallets.OpenRequest;
import dev.refundfence.ledger.book.Wallets.OpenResult;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.security.Principal;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The wallet endpoints. A caller sees only its own wallets. */
@RestController
@RequestMapping("/ledger/v1/wallets")
class WalletsController {

    private final Wallets wallets;

    WalletsController(Wallets wallets) {
        this.wallets = wallets;
    }

    record OpeningBody(String accountId, String currency, long balanceMinor) {}

    @PostMapping
    @Operation(operationId = "openWallet", summary = "Create a wallet; safe to retry")
    @ApiResponse(responseCode = "200", description = "The wallet already exists")
    @ApiResponse(responseCode = "201", description = "The wallet was created")
    ResponseEntity<Wallet> open(Principal caller, @RequestBody OpeningBody body) {
        String account = StrictJson.requireKeyFormat("account_id", body.accountId());
        return switch (wallets.open(new OpenRequest(caller.getName(), account, body.currency(), body.balanceMinor()))) {
            case OpenResult.NewlyOpened created ->
                Created.at("/ledger/v1/wallets/" + account).body(created.wallet());
            case OpenResult.AlreadyExists existing -> ResponseEntity.ok(existing.wallet());
            case OpenResult.Rejected rejected -> throw rejected.rejection().toException();
        };
    }

    @GetMapping("/{account}")
    @Operation(operationId = "getWallet", summary = "Retrieve a wallet")
    Wallet show(Principal caller, @PathVariable String account) {
        return wallets.find(caller.getName(), account)
                .orElseThrow(() -> new ProblemException(
                        RequestProblem.NOT_FOUND, "account_id " + account + " is not a wallet of this caller"));
    }
}
