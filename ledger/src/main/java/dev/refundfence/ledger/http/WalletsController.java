package dev.refundfence.ledger.http;

import dev.refundfence.http.Names;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.ledger.book.Wallet;
import dev.refundfence.ledger.book.Wallets;
import dev.refundfence.ledger.book.Wallets.Opened;
import dev.refundfence.ledger.book.Wallets.Opening;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The wallet endpoints. A client sees only its own wallets. */
@RestController
@RequestMapping("/ledger/v1/wallets")
class WalletsController {

    private final RequestReader requests;
    private final Wallets wallets;

    WalletsController(RequestReader requests, Wallets wallets) {
        this.requests = requests;
        this.wallets = wallets;
    }

    record OpeningBody(String accountId, String currency, long balanceMinor) {}

    @PostMapping
    ResponseEntity<Wallet> open(HttpServletRequest request) {
        RequestReader.Request<OpeningBody> signed = requests.read(request, OpeningBody.class);
        OpeningBody body = signed.body();
        String account = Names.inBody("account_id", body.accountId());
        return switch (wallets.open(new Opening(signed.scope(), account, body.currency(), body.balanceMinor()))) {
            case Opened.Made made -> ResponseEntity.status(HttpStatus.CREATED).body(made.wallet());
            case Opened.AlreadyExists existing -> ResponseEntity.ok(existing.wallet());
            case Opened.Different different ->
                throw new ProblemException(LedgerProblem.WALLET_CONFLICT, different.detail());
            case Opened.Refused refused -> throw LedgerProblem.of(refused.refusal());
        };
    }

    @GetMapping("/{account}")
    Wallet show(HttpServletRequest request, @PathVariable String account) {
        return wallets.find(requests.client(request), account)
                .orElseThrow(() -> new ProblemException(
                        RequestProblem.NOT_FOUND, "account_id " + account + " is no wallet of this client"));
    }
}
