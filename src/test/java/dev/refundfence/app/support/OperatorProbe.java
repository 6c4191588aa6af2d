package dev.refundfence.app.support;

import static dev.refundfence.app.support.OperatorClient.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http.Response;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackOperators.Operator;

/** The stack's two operators at the operator API, and what their tests must wait for. The first proposes, the second approves. Paths are relative to {@code /operator/v1}. */
public record OperatorProbe(Stack stack) {

    private static final String HINTS = """
            SELECT COUNT(*) FROM (SELECT caller, payment_id, overdue FROM outflows WHERE hint IS NOT NULL AND next_lookup_at IS NOT NULL
                UNION ALL SELECT caller, payment_id, overdue FROM read_requests JOIN payments USING (provider, provider_account, provider_payment_id)
            ) o WHERE NOT o.overdue""";

    private OperatorClient first() {
        return OperatorClient.of(stack, stack.operators().first());
    }

    private OperatorClient second() {
        return OperatorClient.of(stack, stack.operators().second());
    }

    public Response get(String path) {
        return first().get(ROOT + path);
    }

    public Response put(String path, String body) {
        return first().put(ROOT + path, body);
    }

    public Response post(String path, String body) {
        return first().post(ROOT + path, body);
    }

    public Response post(Operator operator, String path, String body) {
        return OperatorClient.of(stack, operator).post(ROOT + path, body);
    }

    public Response upload(String path, String csv) {
        return first().upload(ROOT + path, "text/csv", csv);
    }

    /** The second operator approves what waits at this path of a refund or payment. The response may be an error. */
    public Response approveAsShown(String path) {
        return second().approveAsShown(ROOT + path);
    }

    public void pause(String provider) {
        changeControls(provider, "\"sends_paused\":true");
    }

    public void resume(String provider) {
        String version = get("/providers/" + provider).text("changed_at");
        changeControls(provider, "\"sends_paused\":false,\"changed_at\":\"" + version + "\"");
    }

    private void changeControls(String provider, String fields) {
        Response response = put("/providers/" + provider, "{" + fields + ",\"reason\":\"test\"}");
        assertThat(response.status()).as("%s", response.body()).isEqualTo(200);
    }

    /** Proposes on the refund's present version. {@code moreFields}: each with a comma before it. */
    public Response propose(String caller, String key, String resolution, String moreFields) {
        String version = get("/refunds/" + caller + "/" + key).text("version");
        return post(
                "/reviews/" + caller + "/" + key + "/resolutions",
                "{\"resolution\":\"%s\",\"version\":\"%s\",\"evidence\":\"ticket\",\"reason\":\"seen\"%s}"
                        .formatted(resolution, version, moreFields));
    }

    /** The effect that the proposal's refund or payment shows for it. */
    public String effectOf(Response proposal) {
        String subject = proposal.raw()
                .uri()
                .getRawPath()
                .replaceFirst("/operator/v1(.*)/resolutions", "$1")
                .replaceFirst("^/reviews/", "/refunds/");
        return get(subject)
                .body()
                .required("resolutions")
                .valueStream()
                .filter(shown -> shown.required("id").equals(proposal.body().required("id")))
                .findFirst()
                .orElseThrow()
                .required("effect")
                .asString();
    }

    /** Fails unless the proposal waits and its approval applies it. */
    public void approve(Response proposal, String effect) {
        assertThat(proposal.text("status")).as("%s", proposal.body()).isEqualTo("awaiting_approval");
        Response approval = answer(proposal, effect);
        assertThat(approval.text("status")).as("%s", approval.body()).isEqualTo("applied");
    }

    /** The second operator approves the proposal. The response may be an error. */
    public Response answer(Response proposal, String effect) {
        return second().approve(proposal.id(), effect);
    }

    /** How many outflows have a hint that is being looked up. */
    public long hints() {
        return TestSql.owner(stack).sql(HINTS).query(Long.class).single();
    }

    /** Waits until no hint about the payment is being looked up, and each of its refunds is closed, held or in review. */
    public void awaitRest(Shop shop, String caller, String payment) {
        shop.awaitZero("hints and refunds of " + payment + " that are in progress", () -> inProgress(caller, payment));
    }

    /** How many of the payment's hints and refunds keep it from being {@linkplain #awaitRest at rest}. */
    public long inProgress(String caller, String payment) {
        // One statement, because the end of a lookup can reopen a review.
        String busy = "SELECT (" + HINTS + " AND o.caller = ? AND o.payment_id = ?) + (SELECT COUNT(*) FROM refund_jobs"
                + " WHERE caller = ? AND payment_id = ? AND state IN ('ready', 'running') AND waits_for NOT LIKE 'held%')";
        return TestSql.owner(stack)
                .sql(busy)
                .params(caller, payment, caller, payment)
                .query(Long.class)
                .single();
    }
}
