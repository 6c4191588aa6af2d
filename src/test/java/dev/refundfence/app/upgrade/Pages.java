package dev.refundfence.app.upgrade;

import static dev.refundfence.app.upgrade.Users.ok;
import static dev.refundfence.services.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** Reads an upgraded database through both APIs and the desk. A stored word or JSON document of an old release would fail here. */
record Pages(Users users, DeskClient desk, JdbcClient database) {

    void readAll() {
        column("SELECT operation_key FROM refund_jobs").forEach(this::readRefund);
        column("SELECT DISTINCT payment_id FROM outflows WHERE job_id IS NULL AND caller = 'shop'")
                .forEach(this::readPayment);
        column("SELECT id FROM batches").forEach(this::readBatch);

        ok(users.get("/v1/outcomes"));
        for (String path : List.of("/reviews", "/orphans", "/events?state=waiting", "/settlements/1")) {
            ok(users.operators().get(path));
        }
        assertShows("/desk", "Inbox");
        assertShows("/desk/audit", "not owed");
        assertShows("/desk/batches", "unapproved");
        assertShows("/desk/find?q=ready@example.com", "30.00");
        assertShows("/desk/movements?from=2020-01-01", "Returned or dismissed -€60.00");
        assertShows("/desk/providers", "Stripeuk");
        assertShows("/desk/reconciliation/statement?id=1", "re_unknown");
    }

    private void readRefund(String key) {
        String payment = ok(users.get("/v1/refunds/" + key)).text("payment_id");
        ok(users.get("/v1/refunds/" + key + "/history"));
        ok(users.operators().get("/refunds/shop/" + key));
        assertShows("/desk/refund?caller=shop&key=" + key, payment);
    }

    private void readPayment(String id) {
        ok(users.get("/v1/payments/" + id));
        ok(users.operators().get("/payments/shop/" + id));
        assertShows("/desk/payment?caller=shop&id=" + id, "pi_" + id);
    }

    private void readBatch(String id) {
        String path = "/v1/batches/" + id;
        // An upgrade may check a batch again that was not started.
        String name = await().until(
                        () -> ok(users.get(path)), batch -> !batch.text("state").equals("checking"))
                .text("name");
        assertShows("/desk/batch?id=" + id, name);

        List<JsonNode> lines = ok(users.get(path + "/lines"))
                .body()
                .required("items")
                .valueStream()
                .toList();
        assertThat(lines).hasSameSizeAs(column("SELECT line FROM batch_lines WHERE batch_id = " + id));
        String list = desk.open("/desk/batch/lines?id=" + id).text();
        for (int line = 1; line <= lines.size(); line++) {
            String key = lines.get(line - 1).required("operation_key").asString();
            assertThat(list).contains(key);
            assertShows("/desk/batch/line?id=" + id + "&line=" + line, key);
        }
    }

    private void assertShows(String path, String text) {
        assertThat(desk.open(path).select("main").text()).as(path).contains(text);
    }

    private List<String> column(String query) {
        return database.sql(query).query(String.class).list();
    }
}
