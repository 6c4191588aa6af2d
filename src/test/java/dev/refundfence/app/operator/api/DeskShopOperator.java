package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorClient;
import dev.refundfence.services.Waits;
import java.time.Duration;

/** An operator of {@link ReviewApiFixture}, who decides on the refunds of its caller {@code desk-shop}. */
final class DeskShopOperator extends OperatorClient {

    /** Sends no login if {@code operator} is empty. */
    DeskShopOperator(int port, String operator, String secret) {
        super("http://127.0.0.1:" + port, operator.isEmpty() ? "" : basic(operator, secret));
    }

    /** Uploads a settlement file, waits until it has a statement, and returns its id. */
    long upload(String provider, String csv) {
        Response file = upload("/operator/v1/settlements/" + provider, "text/csv", csv);
        assertThat(file.status()).as(file.body().toString()).isIn(200, 202);
        Waits.await()
                .atMost(Duration.ofMinutes(30))
                .until(() -> get("/operator/v1/settlements/" + file.id())
                        .body()
                        .path("state")
                        .asString()
                        .equals("done"));
        return file.id();
    }

    Response refund(String key) {
        return get("/operator/v1/refunds/desk-shop/" + key);
    }

    /** The refund's present version; one that is well-formed if there is no such refund. */
    String version(String key) {
        return refund(key).body().path("version").asString("0".repeat(32));
    }

    /** Decides on the refund as it stands now. */
    Response resolve(String key, String resolution, String... more) {
        return resolveSeen(key, version(key), resolution, more);
    }

    Response resolveSeen(String key, String version, String resolution, String... more) {
        return post("/operator/v1/reviews/desk-shop/" + key + "/resolutions", resolution(version, resolution, more));
    }

    static String resolution(String version, String resolution, String... more) {
        String rest = more.length == 0 ? "" : "," + String.join(",", more);
        return "{\"resolution\":\"" + resolution + "\",\"version\":\"" + version
                + "\",\"evidence\":\"ticket 7\",\"reason\":\"seen there\"" + rest + "}";
    }
}
