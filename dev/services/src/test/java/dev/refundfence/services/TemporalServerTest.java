package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.ListSearchAttributesRequest;
import io.temporal.serviceclient.OperatorServiceStubs;
import io.temporal.serviceclient.OperatorServiceStubsOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("service")
@Tag("slow")
class TemporalServerTest {
    @Test
    void test_server_has_our_custom_search_attributes_registered() {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs a real Temporal server");
        TemporalServer server = TemporalServer.shared();
        OperatorServiceStubs stubs = OperatorServiceStubs.newServiceStubs(OperatorServiceStubsOptions.newBuilder()
                .setTarget(server.address())
                .validateAndBuildWithDefaults());
        try {
            Map<String, IndexedValueType> known = stubs.blockingStub()
                    .listSearchAttributes(ListSearchAttributesRequest.newBuilder()
                            .setNamespace(server.namespace())
                            .build())
                    .getCustomAttributesMap();
            assertThat(known)
                    .containsKeys(TemporalServer.SEARCH_ATTRIBUTES.keySet().toArray(String[]::new));
            assertThat(known.get("RefundAttempt")).isEqualTo(IndexedValueType.INDEXED_VALUE_TYPE_INT);
        } finally {
            stubs.shutdownNow();
        }
    }

    @Test
    void in_process_server_works_but_has_no_web_ui() {
        try (TemporalServer server = TemporalServer.inJvm(0)) {
            assertThat(server.uiUrl()).isEmpty();
            assertThat(new TemporalAdminClient(server.address()).hasNamespace()).isTrue();
        }
    }

    @Test
    void killed_server_restarts_at_same_address_with_ui(@TempDir Path folder) throws Exception {
        TemporalOptions place = new TemporalOptions(folder, 0, 0, TemporalOptions.Storage.MEMORY_WITH_UI);
        try (TemporalServer server = TemporalServer.start(line -> {}, place)) {
            TemporalAdminClient probe = new TemporalAdminClient(server.address());

            server.kill();
            assertThat(probe.hasNamespace()).isFalse();
            server.restart();

            assertThat(probe.hasNamespace()).isTrue();
            assumeFalse(server.isEmbedded(), "the UI needs a real Temporal server");
            HttpRequest page = HttpRequest.newBuilder(URI.create(server.uiUrl().orElseThrow()))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(page, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isLessThan(400);
        }
    }
}
