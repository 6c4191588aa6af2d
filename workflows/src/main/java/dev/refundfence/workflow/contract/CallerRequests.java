package dev.refundfence.workflow.contract;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.CredentialsRefusedException;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.OutcomePage;
import dev.refundfence.client.Refund;
import dev.refundfence.client.Registration;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.OutcomesWorkflow.OutcomesRequest;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Signs one caller's requests and converts their results, for {@link TemporalRefundClient}. Thread-safe. */
final class CallerRequests {

    private final Caller caller;
    private final RequestSigner signer;

    CallerRequests(String caller, String secret) {
        this.caller = new Caller(caller);
        this.signer = new RequestSigner(secret);
    }

    Registration register(NewPayment payment, BiFunction<PaymentRequest, ValidPaymentRequest, RegisterResult> send) {
        PaymentRequest paymentRequest = PaymentRequestValidator.toWireForm(toPaymentRequest(payment));
        PaymentRequestValidator.ParseResult parsed = PaymentRequestValidator.parse(paymentRequest);
        if (parsed instanceof PaymentRequestValidator.Refused malformed) {
            return new Registration.Refused(malformed.code().word(), malformed.message());
        }
        ValidPaymentRequest request = ((PaymentRequestValidator.Parsed) parsed).request();
        RegisterResult result = send.apply(paymentRequest.signed(signer.signPayment(paymentRequest)), request);
        return switch (result.answer()) {
            case RegisterResult.REGISTERED -> new Registration.Registered();
            case RegisterResult.SAME -> new Registration.AlreadyRegistered();
            case RegisterResult.REFUSED ->
                Registration.fromErrorCode(codeOrThrowIfBadSignature(result.code()), String.valueOf(result.message()));
            default -> throw unknownResult(result.answer());
        };
    }

    Acceptance request(NewRefund refund, BiFunction<RefundRequest, ValidRefundRequest, AcceptResult> send) {
        var request = new ValidRefundRequest(
                key(refund.key()),
                refund.paymentId(),
                refund.amount(),
                new ValidRefundRequest.Extras(
                        refund.reason(), refund.metadata(), refund.bulk(), refund.providerFields()),
                refund.payment() == null ? null : toPaymentRequest(refund.payment()),
                refund.all(),
                refund.seenRefundableMinor());
        AcceptResult result = send.apply(signer.signAndEncrypt(RefundRequestValidator.toWireForm(request)), request);
        return switch (result.answer()) {
            case AcceptResult.ACCEPTED -> new Acceptance.Accepted();
            case AcceptResult.ALREADY_ACCEPTED -> new Acceptance.AlreadyAccepted();
            case AcceptResult.CONFLICT, AcceptResult.REFUSED ->
                Acceptance.fromErrorCode(codeOrThrowIfBadSignature(result.code()), String.valueOf(result.message()));
            default -> throw unknownResult(result.answer());
        };
    }

    private ValidPaymentRequest toPaymentRequest(NewPayment payment) {
        return new ValidPaymentRequest(
                caller,
                payment.paymentId(),
                new ValidPaymentRequest.ProviderRef(
                        payment.provider(), payment.providerAccount(), payment.providerPaymentId(), payment.seller()),
                payment.captured(),
                payment.earlierRefunds());
    }

    /** Signs the cancellation, and passes the refund's key and the signature to {@code send}. */
    Cancellation cancel(String key, BiFunction<RefundKey, String, CancelResult> send) {
        RefundKey refund = key(key);
        CancelResult result = send.apply(refund, signer.signCancel(refund));
        return switch (result.answer()) {
            case CancelResult.CANCELLED -> Cancellation.CANCELLED;
            case CancelResult.ALREADY_BEGUN -> Cancellation.ALREADY_BEGUN;
            case CancelResult.IN_PROGRESS -> Cancellation.IN_PROGRESS;
            case CancelResult.CLOSED -> Cancellation.ALREADY_CLOSED;

            case CancelResult.SIGNATURE_INVALID ->
                throw new CredentialsRefusedException(caller.value(), result.answer());
            default -> throw unknownResult(result.answer());
        };
    }

    /** A signed status request. Throws an {@link IllegalArgumentException} if the key is malformed. */
    StatusRequest statusRequest(String key, String nonce) {
        var unsigned = new StatusRequest(caller.value(), new OperationKey(key).value(), nonce, null);
        return new StatusRequest(caller.value(), key, nonce, signer.signStatus(unsigned));
    }

    private String decrypt(String answer, StatusRequest request) {
        return signer.decrypt(answer, String.valueOf(request.signature()))
                .orElseThrow(() -> new NoAnswerException("the status was not written by the refund service", null));
    }

    OutcomesRequest outcomesRequest(@Nullable String cursor, String nonce) {
        var unsigned = new OutcomesRequest(caller.value(), cursor, nonce, null);
        return new OutcomesRequest(caller.value(), cursor, nonce, signer.signOutcomes(unsigned));
    }

    /** Parses the answer to a request for outcomes, after checking its signature. */
    OutcomePage parseOutcomes(@Nullable String answer, OutcomesRequest request) {
        if (answer == null) {
            throw new CredentialsRefusedException(caller.value(), "signature_invalid");
        }
        if (!isSignedFor(answer, request.signature())) {
            throw new NoAnswerException("the outcomes were not written by the refund service", null);
        }
        return OutcomePage.fromJson(RequestSigner.jsonOfSignedAnswer(answer));
    }

    private boolean isSignedFor(String signedAnswer, @Nullable String requestSignature) {
        String expected =
                signer.signAnswer(RequestSigner.jsonOfSignedAnswer(signedAnswer), String.valueOf(requestSignature));
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.UTF_8), signedAnswer.getBytes(StandardCharsets.UTF_8));
    }

    /** Decrypts and parses the answer to a status request. */
    Optional<Refund> parseStatus(@Nullable String answer, StatusRequest request) {
        if (answer == null) {
            throw new CredentialsRefusedException(caller.value(), "signature_invalid");
        }
        return Optional.of(decrypt(answer, request))
                .filter(text -> !text.isEmpty())
                .map(Refund::fromJson);
    }

    private String codeOrThrowIfBadSignature(@Nullable String code) {
        String word = String.valueOf(code);
        if (word.startsWith("signature_")) {
            throw new CredentialsRefusedException(caller.value(), word);
        }
        return word;
    }

    private static NoAnswerException unknownResult(String answer) {
        return new NoAnswerException("the workers answered " + answer + ", which this client is too old to know", null);
    }

    RefundKey key(String operationKey) {
        return new RefundKey(caller, new OperationKey(operationKey));
    }
}
