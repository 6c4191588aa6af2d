package dev.refundfence.ledger.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.StrictJson;
import dev.refundfence.ledger.fault.Fault.CandidateRequest;
import dev.refundfence.ledger.fault.FaultKind.InjectionPoint;
import dev.refundfence.ledger.fault.FaultPlan.PlanBody;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How plans are validated, and which requests their faults affect. */
class FaultPlanTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {'do':'explode','every':1}                           | the field faults[0].do must be one of cut_response, delay_after
            {'every':1}                                          | the field faults[0].do must be one of
            {'do':'answer_500'}                                  | faults[0] must have exactly one of for_key
            {'do':'answer_500','every':1,'for_key':'a'}          | faults[0] must have exactly one of for_key
            {'do':'answer_500','every':0}                        | the field faults[0].every must be 1 or more
            {'do':'answer_500','every':1,'times':0}              | the field faults[0].times must be 1 or more
            {'do':'answer_500','probability':0}                  | the field faults[0].probability must be above 0
            {'do':'answer_500','probability':1.5}                | the field faults[0].probability must be above 0
            {'do':'answer_500','for_key':'a b'}                  | the field faults[0].for_key must be 1 to 128 characters
            {'do':'answer_500','for_ref_tx':''}                  | the field faults[0].for_ref_tx must be 1 to 128
            {'do':'answer_500','every':1,'ms':5}                 | the field faults[0].ms must be left out: answer_500
            {'do':'delay_after','every':1}                       | the field faults[0].ms must be given
            {'do':'delay_after','every':1,'ms':-1}               | the field faults[0].ms must be 0 to 3600000
            {'do':'pend','every':1,'end':'maybe'}                | the field faults[0].end must be ok or failed
            {'do':'hide','every':1,'end':'ok'}                   | the field faults[0].end must be left out
            {'do':'hide','on':'lookup','every':1}               | the field faults[0].on must be left out: hide
            {'do':'answer_500','on':'tuesdays','every':1}        | the field faults[0].on must be refund
            {'do':'answer_500','on':'lookup','every':1}         | the field faults[0].every must be left out
            {'do':'wrong_amount','every':1,'by_minor':'1'}       | the field faults.[0].by_minor is missing or must be
            {'do':'answer_500','evry':1}                         | the field faults.[0].evry is not known
            """)
    void error_includes_name_of_unknown_fault(String fault, String rejection) {
        assertThatThrownBy(() -> plan("{'faults':[" + fault + "]}"))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(rejection);
    }

    @Test
    void rejects_null_or_too_many_faults() {
        assertThatThrownBy(() -> plan("{'faults':[null]}")).isInstanceOf(ProblemException.class);
        String many = "{'do':'answer_500','every':1},".repeat(101);
        assertThatThrownBy(() -> plan("{'faults':[" + many.substring(0, many.length() - 1) + "]}"))
                .hasMessageContaining("at most 100");
    }

    @Test
    void seed_decides_which_requests_get_faults_regardless_of_their_order() {
        List<String> forwards = injected(7, IntStream.range(0, 200).toArray());
        List<String> backwards =
                injected(7, IntStream.range(0, 200).map(i -> 199 - i).toArray());
        assertThat(backwards).containsExactlyInAnyOrderElementsOf(forwards);
        assertThat(injected(8, IntStream.range(0, 200).toArray())).isNotEqualTo(forwards);
        // Of 200 with probability 0.3; this seed's number, which is the same for ever.
        assertThat(forwards).hasSizeBetween(40, 80);
    }

    @Test
    void fault_probability_applies_to_each_retry_independently() {
        FaultPlan plan = plan("{'seed':7,'faults':[{'do':'answer_500','probability':0.5}]}");
        long injected = IntStream.range(0, 100)
                .filter(i -> applies(plan, new CandidateRequest("refund-1", "pay-1", true)))
                .count();
        assertThat(injected).isBetween(30L, 70L);
    }

    @Test
    void missing_seed_is_generated_and_reported() {
        assertThat(IntStream.range(0, 20)
                        .mapToObj(i -> plan("{'faults':[]}").toResponse().seed())
                        .distinct())
                .hasSizeGreaterThan(1);
    }

    private static List<String> injected(int seed, int[] order) {
        FaultPlan plan = plan("{'seed':" + seed + ",'faults':[{'do':'answer_500','probability':0.3}]}");
        return IntStream.of(order)
                .mapToObj(i -> "refund-" + i)
                .filter(key -> applies(plan, new CandidateRequest(key, "pay-1", false)))
                .toList();
    }

    private static boolean applies(FaultPlan plan, CandidateRequest asked) {
        return plan.selectFaults(InjectionPoint.BEFORE_REFUND_RESPONSE, asked)
                .findAny()
                .isPresent();
    }

    private static FaultPlan plan(String json) {
        FaultPlan plan = new FaultPlan(Clock.systemUTC());
        plan.replace(StrictJson.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), PlanBody.class));
        return plan;
    }
}
