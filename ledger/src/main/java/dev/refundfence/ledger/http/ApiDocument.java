package dev.refundfence.ledger.http;

import dev.refundfence.http.EndpointDoc;
import dev.refundfence.http.EndpointDocs;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.ledger.book.Answer;
import dev.refundfence.ledger.book.Op;
import dev.refundfence.ledger.book.Status;
import dev.refundfence.ledger.book.Wallet;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.info.Info;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The OpenAPI document at {@code /v3/api-docs}. */
@Configuration(proxyBeanMethods = false)
class ApiDocument {

    private static final Map<String, String> ANSWERED = Map.of("200", "Answered");
    private static final Map<String, String> MADE = Map.of("200", "Was there", "201", "Made");
    private static final Map<String, String> BOOKED = Map.of("200", "Decided", "202", "Pending");

    private static final Wallet WALLET = new Wallet("wallet-7", "TWD", 100_000);
    private static final Answer DEBIT =
            new Answer(Op.DEBIT, Status.OK, "pay-1001", null, "wallet-7", 1500, "TWD", 98_500, 0, false);
    private static final Answer REFUND =
            new Answer(Op.REFUND, Status.OK, "refund-1001", "pay-1001", "wallet-7", 500, "TWD", 99_000, 500, false);
    private static final Answer SETTLEMENT =
            new Answer(Op.SETTLEMENT, Status.OK, "settle-1001", "pay-1001", "wallet-7", 1500, "TWD", 98_500, 0, false);
    private static final Answer REFUND_AGAIN =
            new Answer(Op.REFUND, Status.OK, "refund-1001", "pay-1001", "wallet-7", 500, "TWD", 99_000, 500, true);

    private static final List<EndpointDoc> ENDPOINTS = List.of(
            new EndpointDoc(
                    "WalletsController.open",
                    "Make a wallet; the same again answers the wallet as it stands",
                    new WalletsController.OpeningBody("wallet-7", "TWD", 100_000),
                    false,
                    WALLET,
                    MADE,
                    List.of(
                            LedgerProblem.CURRENCY_INVALID,
                            LedgerProblem.AMOUNT_INVALID,
                            LedgerProblem.WALLET_CONFLICT)),
            new EndpointDoc(
                    "WalletsController.show",
                    "Look a wallet up",
                    null,
                    false,
                    WALLET,
                    ANSWERED,
                    List.of(RequestProblem.NOT_FOUND)),
            new EndpointDoc(
                    "BookController.debit",
                    "Take money out of a wallet, once for each Idempotency-Key",
                    new BookController.DebitBody("wallet-7", 1500, "TWD"),
                    true,
                    DEBIT,
                    ANSWERED,
                    keyed(
                            LedgerProblem.CURRENCY_INVALID,
                            LedgerProblem.AMOUNT_INVALID,
                            LedgerProblem.ACCOUNT_UNKNOWN,
                            LedgerProblem.CURRENCY_MISMATCH)),
            new EndpointDoc(
                    "BookController.refund",
                    "Give money of a debit back to its wallet, once for each Idempotency-Key",
                    new BookController.RefundBody("pay-1001", "wallet-7", 500, "TWD"),
                    true,
                    REFUND,
                    BOOKED,
                    keyed(
                            LedgerProblem.REF_TX_INVALID,
                            LedgerProblem.CURRENCY_INVALID,
                            LedgerProblem.AMOUNT_INVALID,
                            LedgerProblem.ACCOUNT_UNKNOWN,
                            LedgerProblem.ACCOUNT_MISMATCH,
                            LedgerProblem.CURRENCY_MISMATCH)),
            new EndpointDoc(
                    "BookController.settlement",
                    "Make a debit final, so that nothing of it can be refunded any more",
                    new BookController.SettlementBody("pay-1001"),
                    true,
                    SETTLEMENT,
                    ANSWERED,
                    keyed(LedgerProblem.REF_TX_INVALID, LedgerProblem.REF_TX_UNKNOWN)),
            new EndpointDoc(
                    "LookUpController.transaction",
                    "Look an entry up by its key",
                    null,
                    false,
                    REFUND_AGAIN,
                    ANSWERED,
                    List.of(RequestProblem.NOT_FOUND)),
            new EndpointDoc(
                    "LookUpController.refunds",
                    "List the refunds of a debit, refused ones included, page by page in the order of their keys",
                    null,
                    false,
                    new Page(List.of(REFUND_AGAIN), "refund-1001"),
                    ANSWERED,
                    List.of(RequestProblem.NOT_FOUND)));

    @Bean
    OpenAPI ledgerDocument() {
        return new OpenAPI()
                .info(new Info()
                        .title("Ledger")
                        .version("v1")
                        .description(
                                "Wallets, debits, refunds and settlements. Every request is signed: docs/signed-requests.md says how,"
                                        + " docs/ledger.md what is promised. Amounts are integers of minor units."));
    }

    @Bean
    EndpointDocs ledgerEndpoints() {
        return new EndpointDocs(ENDPOINTS);
    }

    private static List<ProblemCode> keyed(ProblemCode... own) {
        return Stream.concat(
                        Stream.of(
                                LedgerProblem.IDEMPOTENCY_KEY_CONFLICT,
                                LedgerProblem.REQUEST_IN_PROGRESS,
                                LedgerProblem.BUSY),
                        Stream.of(own))
                .toList();
    }
}
