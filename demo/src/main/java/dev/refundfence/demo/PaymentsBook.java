package dev.refundfence.demo;

import dev.refundfence.app.SignedRequests;
import dev.refundfence.demo.ShopFiles.PaidOrder;
import dev.refundfence.services.Stack;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/** Registers the shop's payments with us, as its checkout would have done when they were taken. */
final class PaymentsBook {

    private PaymentsBook() {}

    static void register(Stack stack, List<PaidOrder> orders) {
        Signer shop = new Signer(
                stack.client().scope(), SigningSecret.of(stack.client().secret()));
        RestClient application = RestClient.builder()
                .baseUrl(stack.applicationUrl())
                .requestInterceptor(new SignedRequests(shop))
                .defaultHeader(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON_VALUE)
                .build();
        orders.forEach(order -> application
                .put()
                .uri("/v1/payments/{payment}", order.paymentId())
                .body(body(order))
                .retrieve()
                .toBodilessEntity());
    }

    private static Map<String, Object> body(PaidOrder order) {
        return Map.of(
                "provider", order.provider(),
                "provider_payment_id", order.providerPaymentId(),
                "captured_minor", order.capturedMinor(),
                "currency", order.currency());
    }
}
