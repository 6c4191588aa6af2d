package dev.refundfence.app.batch;

import static dev.refundfence.app.support.Purchase.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.Purchase;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A batch of {@link Purchase}s on the shared stack, as its shop sees it over HTTP. */
record ShopBatch(String id) {

    static List<Purchase> captureUnregistered(String provider, int count) {
        return Stream.generate(() -> Purchase.unregisteredAt(provider))
                .limit(count)
                .toList();
    }

    /** Uploads one line for each purchase, and waits for the preview. Each file has its own reason, so it is a new batch. */
    static ShopBatch upload(List<Purchase> purchases, String refund, String captured, String amount) {
        String reason = "file " + UUID.randomUUID();
        String file = purchases.stream()
                .map(it -> String.join(
                        ",", it.key(refund), it.id(), it.provider(), it.id(), captured, amount, reason, "EUR"))
                .collect(Collectors.joining(
                        "\n",
                        "operation_key,payment_id,provider,provider_payment_id,captured,amount,reason,currency\n",
                        "\n"));
        return upload("name=refunds.csv", file);
    }

    /** Uploads a new file, and waits for the preview. {@code query} is encoded, and has an export's options. */
    static ShopBatch upload(String query, String file) {
        Response uploaded = SHOP.upload("/v1/batches?" + query, file);
        assertThat(uploaded.status()).as("%s", uploaded.body()).isEqualTo(201);
        return awaitCheck(uploaded);
    }

    private static ShopBatch awaitCheck(Response created) {
        var batch = new ShopBatch(created.text("id"));
        batch.await(now -> !now.text("state").equals("checking"));
        return batch;
    }

    void start(String... confirmedWarnings) {
        String confirm =
                Stream.of(confirmedWarnings).map(name -> '"' + name + '"').collect(Collectors.joining(","));
        post("start", "{\"digest\":\"%s\",\"confirm\":[%s]}".formatted(get().text("digest"), confirm));
    }

    void pause() {
        post("pause", "");
    }

    void resume() {
        post("resume", "");
    }

    void cancel() {
        post("cancel", "");
    }

    /** Returns the new batch once it is checked. */
    ShopBatch checkAgain() {
        return awaitCheck(post("check-again", ""));
    }

    private Response post(String command, String body) {
        Response response = SHOP.post("/v1/batches/" + id + "/" + command, null, body);
        assertThat(response.status()).as("%s", response.body()).isEqualTo(200);
        return response;
    }

    Response get() {
        return SHOP.get("/v1/batches/" + id);
    }

    /** The number at this JSON pointer, such as {@code /progress/open_refunds}. Throws if there is none. */
    int count(String pointer) {
        return get().body().requiredAt(pointer).asInt();
    }

    Response await(Predicate<Response> condition) {
        PaymentRows.await(() -> "a change of " + get().body(), () -> condition.test(get()));
        return get();
    }

    void awaitOpenRefunds(int count) {
        await(now -> now.body().requiredAt("/progress/open_refunds").asInt() == count);
    }

    void awaitEnd() {
        await(ShopBatch::hasEnded);
    }

    static boolean hasEnded(Response batch) {
        return !batch.text("ended_at").isEmpty();
    }

    /** The provider has made exactly these refunds, in minor units, of each purchase. */
    static void assertPaid(List<Purchase> purchases, Long... refunds) {
        assertThat(purchases)
                .allSatisfy(purchase -> assertThat(purchase.fake().paidOrPendingAmounts(purchase.id()))
                        .as(purchase.id())
                        .containsExactly(refunds));
    }
}
