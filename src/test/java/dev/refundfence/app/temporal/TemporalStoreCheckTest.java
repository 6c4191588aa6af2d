package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.temporal.api.workflowservice.v1.GetClusterInfoRequest;
import io.temporal.api.workflowservice.v1.GetClusterInfoResponse;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.api.workflowservice.v1.GetSystemInfoResponse;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemporalStoreCheckTest {

    private volatile String store = "mysql8";
    private volatile Status status = Status.OK;

    private Server server;
    private ManagedChannel channel;
    private WorkflowServiceStubs stubs;
    private TemporalStoreCheck check;

    @BeforeEach
    void start() throws IOException {
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name)
                .addService(new FakeTemporal())
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).build();
        stubs = WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setChannel(channel).build());
        check = new TemporalStoreCheck(stubs);
    }

    @AfterEach
    void stop() {
        stubs.shutdownNow();
        channel.shutdownNow();
        server.shutdownNow();
    }

    @ParameterizedTest
    @CsvSource({"mysql8,true", "postgres12,false", "cassandra,false", "sqlite,false"})
    void only_mysql_ignores_case(String name, boolean ignoresCase) {
        store = name;

        assertThat(check.mayIgnoreCaseOfIds()).isEqualTo(ignoresCase);
    }

    @ParameterizedTest
    @CsvSource({"PERMISSION_DENIED,true", "UNIMPLEMENTED,false"})
    void a_server_that_does_not_tell_may_be_on_mysql_unless_it_is_embedded(Status.Code code, boolean mayIgnoreCase) {
        status = code.toStatus();

        assertThat(check.mayIgnoreCaseOfIds()).isEqualTo(mayIgnoreCase);
    }

    @Test
    void an_outage_decides_nothing() {
        status = Status.UNAVAILABLE;
        assertThatThrownBy(check::mayIgnoreCaseOfIds).hasMessageContaining("UNAVAILABLE");

        status = Status.OK;
        assertThat(check.mayIgnoreCaseOfIds()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"shop.a1b2c.tmprl.cloud:7233,true", "us-east-1.aws.api.temporal.io:7233,true", "temporal:7233,false"})
    void temporal_cloud_is_known_by_its_address(String address, boolean isCloud) {
        assertThat(TemporalStoreCheck.isTemporalCloud(address)).isEqualTo(isCloud);
    }

    private final class FakeTemporal extends WorkflowServiceGrpc.WorkflowServiceImplBase {
        @Override
        public void getSystemInfo(GetSystemInfoRequest request, StreamObserver<GetSystemInfoResponse> response) {
            response.onNext(GetSystemInfoResponse.getDefaultInstance());
            response.onCompleted();
        }

        @Override
        public void getClusterInfo(GetClusterInfoRequest request, StreamObserver<GetClusterInfoResponse> response) {
            if (status.isOk()) {
                response.onNext(GetClusterInfoResponse.newBuilder()
                        .setPersistenceStore(store)
                        .build());
                response.onCompleted();
            } else {
                response.onError(status.asRuntimeException());
            }
        }
    }
}
