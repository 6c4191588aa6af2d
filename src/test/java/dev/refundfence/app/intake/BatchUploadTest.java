package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only a whole file that its caller has signed becomes a batch, and only that caller finds it. */
@Tag("service")
class BatchUploadTest {
    private final IntakeFixture fixture = IntakeFixture.shared();
    private final IntakeClient shop = fixture.as(IntakeFixture.SHOP);
    private final String name = UUID.randomUUID().toString();
    private final String file = "operation_key,payment_id,amount,currency\n" + name + ",p,5,EUR\n";

    @Test
    void repeated_upload_of_large_file_creates_one_batch() {
        String large = file + ("k".repeat(128) + ",p,5,EUR\n").repeat(600);

        Response first = Http.send(upload(large));
        Response again = Http.send(upload(large));

        assertThat(first.brief() + ", " + again.brief()).isEqualTo("201 checking, 200 checking");
        assertThat(again.text("id") + " " + again.text("lines")).isEqualTo(first.text("id") + " 601");
        assertThat(first.location()).isEqualTo("/v1/batches/" + first.text("id"));
        assertThat(stored()).isEqualTo(1);
    }

    @Test
    void uploading_a_file_again_with_different_options_creates_a_new_batch() {
        String path = "/v1/batches?name=" + name + "&payment_id_column=Order&currency=EUR";
        String export = "Order\n" + name + "\n";

        Response first = Http.send(upload(path + "&amount=4.50&occasion=Show+7", export));
        Response again = Http.send(upload(path + "&amount=4.50&occasion=show7", export));
        Response corrected = Http.send(upload(path + "&amount=45.00&occasion=show7", export));

        assertThat(List.of(first.brief(), again.brief(), corrected.brief()))
                .containsExactly("201 checking", "200 checking", "201 checking");
        assertThat(Http.send(upload(path + "&amount=all", export)).brief()).isEqualTo("422 mapping_invalid");
        assertThat(Http.send(upload(path + "&amount%5B0%5D=all", export)).brief())
                .isEqualTo("400 parameter_invalid");
        assertThat(stored()).isEqualTo(2);
    }

    @Test
    void unsigned_upload_is_not_stored() {
        Response changed = Http.send(upload(file).POST(BodyPublishers.ofString(file.replace(",5,", ",500,"))));
        Response added = Http.send(upload("").POST(BodyPublishers.ofString(file)));

        assertThat(List.of(changed.brief(), added.brief())).containsOnly("401 signature_invalid");
        assertThat(stored()).isZero();
    }

    @Test
    void replayed_signed_upload_is_rejected() {
        HttpRequest.Builder request = upload(file);
        Http.send(request);

        assertThat(Http.send(request).brief()).isEqualTo("401 replayed_request");
    }

    @Test
    void damaged_file_is_rejected_with_line_number() {
        Response cutOff = Http.send(upload(file + "k,p,5,EUR\n".repeat(600) + "l,p"));

        assertThat(cutOff.brief()).isEqualTo("422 file_truncated");
        assertThat(cutOff.text("detail")).contains("line 603");
        assertThat(Http.send(upload("")).brief()).isEqualTo("422 file_unreadable");
        assertThat(shop.post("/v1/batches?name=" + name, null, file).brief()).isEqualTo("415 media_type_unsupported");
        assertThat(stored()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"repeats\"", "\"may_be_paid\",\"\"", "null"})
    void request_to_start_a_batch_is_rejected_if_it_names_an_unknown_warning(String kinds) {
        String path = "/v1/batches/" + Http.send(upload(file)).text("id");

        Response response = shop.post(path + "/start", null, "{\"digest\":\"x\",\"confirm\":[" + kinds + "]}");

        assertThat(response.brief()).isEqualTo("400 body_invalid");
        assertThat(response.text("detail"))
                .contains("confirm", "may_be_paid, refunded_in_file, repeats_line, more_than_shown, key_used");
    }

    @Test
    void other_caller_cannot_read_or_change_batch() {
        String path = "/v1/batches/" + Http.send(upload(file)).text("id");
        IntakeClient other = fixture.as(IntakeFixture.OTHER);

        assertThat(List.of(
                        other.get(path),
                        other.get(path + "/lines"),
                        other.get(path + "/result"),
                        other.post(path + "/start", null, "{\"digest\":\"x\"}"),
                        other.post(path + "/pause", null, ""),
                        other.post(path + "/resume", null, ""),
                        other.post(path + "/check-again", null, ""),
                        other.post(path + "/cancel", null, "")))
                .extracting(Response::brief)
                .containsOnly("404 not_found");
        assertThat(other.get("/v1/batches").raw().body()).doesNotContain(name);
        assertThat(shop.get("/v1/batches").raw().body()).contains(name);
        assertThat(shop.get(path + "/result").brief()).isEqualTo("409 wrong_state");
    }

    private HttpRequest.Builder upload(String body) {
        return upload("/v1/batches?name=" + name, body);
    }

    private HttpRequest.Builder upload(String path, String body) {
        return shop.signed("POST", path, null, body).setHeader("Content-Type", "text/csv");
    }

    private long stored() {
        return fixture.count("SELECT COUNT(*) FROM batches WHERE name = '" + name + "'");
    }
}
