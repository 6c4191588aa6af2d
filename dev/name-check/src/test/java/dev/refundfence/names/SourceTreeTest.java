package dev.refundfence.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** If a page's format changes so that its names are no longer found, the check would protect none of them after the next release. */
class SourceTreeTest {

    private final SourceTree repository = new SourceTree(Path.of("../.."));

    @Test
    void every_kind_of_name_is_found_in_this_repository() throws IOException {
        assertThat(repository.names().missingFrom(new Names()))
                .contains(
                        "POST /v1/refunds",
                        "POST RefundEvent",
                        "GET /operator/v1/events",
                        "self_approval",
                        "refunds.db.url",
                        "ledger.signature-window",
                        "refund-fence.outbox.create-table",
                        "REFUNDS_URL",
                        "LEDGER_DB_URL",
                        "provider stripe api-key",
                        "provider stripe reverse-transfer",
                        "refund.stall",
                        "refund.stall cause",
                        "refund.outbox.longest.wait",
                        "RefundsStalled",
                        "workflow RefundWorkflow",
                        "workflow amountMinor",
                        "workflow state returned",
                        "workflow error workflow_id_invalid",
                        "workflow message accept",
                        "file option occasion",
                        "file column operation_key",
                        "line status known",
                        "line warning may_be_paid",
                        "line error id_corrupted",
                        "ledger POST /refunds",
                        "POST /refunds ref_tx",
                        "ledger status PENDING",
                        "refunds recovery end",
                        "refunds bench");
    }

    @Test
    void documented_enum_words_are_found_in_this_repository() throws IOException {
        assertThat(repository.enums().missingFrom(new EnumWords(Map.of(), Set.of()), repository.documentedWords()))
                .contains(
                        "RefundState.manual_review",
                        "ReviewReason.outcome_unknown",
                        "BatchState.paused",
                        "TransitionCause.taken_over",
                        "RefundsProperties.WorkflowAuthentication.signature")
                .noneMatch(label -> label.startsWith("PausePoint."));
    }
}
