package dev.refundfence.app.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.services.CondaForge;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Helm lints and renders the chart with the example's values, and with those that a test adds. No Kubernetes runs it. */
@Tag("service")
@Tag("slow")
class ChartTest {
    private static final String POD = "/spec/template/spec";
    private static final String CONTAINER = POD + "/containers/0";
    private static final String LABELS = "/spec/template/metadata/labels";
    private static final String DEPLOYMENT = "Deployment/refunds";
    private static final String JOB = "Job/refunds-migration";
    private static final String EVERY_VALUE_FILE = "src/test/resources/chart/every-value.yaml";
    private static final String EVERY_VALUE = "--values=" + EVERY_VALUE_FILE;

    @TempDir
    private Path root;

    /** The output, with the status as its last line. */
    private static String helm(String command, String... more) throws IOException, InterruptedException {
        Path helm = CondaForge.HELM
                .findOnPathOrInstall(Progress.printingTo(System.out))
                .orElseGet(() -> abort("there is no helm"));
        List<String> line = new ArrayList<>(
                List.of("" + helm, command, "deploy/helm/refund-fence", "--values", "examples/helm-values.yaml"));
        line.addAll(List.of(more));
        Process process = new ProcessBuilder(line)
                .directory(Folders.home().toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8) + "\n# exit " + process.waitFor();
    }

    /** The objects by kind and name, such as {@code Job/refunds-migration}. */
    private static Map<String, JsonNode> rendered(String... arguments) throws IOException, InterruptedException {
        String output = helm("template", arguments);
        assertThat(output).endsWith("exit 0");
        var strict = new LoaderOptions();
        strict.setAllowDuplicateKeys(false);
        Map<String, JsonNode> objects = new HashMap<>();
        for (Object document : new Yaml(strict).loadAll(output)) {
            JsonNode object = JsonMapper.shared().valueToTree(document);
            objects.put(object.path("kind").asString() + "/" + text(object, "/metadata/name"), object);
        }
        return objects;
    }

    private static String text(JsonNode object, String pointer) {
        return object.requiredAt(pointer).asString();
    }

    private static JsonNode yaml(String text) {
        return JsonMapper.shared().valueToTree(new Yaml().load(text));
    }

    /** Whether the labels have every label that the selector asks for. */
    private static boolean selects(JsonNode selector, JsonNode labels) {
        return labels.properties().containsAll(selector.properties()) && !selector.isEmpty();
    }

    @Test
    void chart_passes_the_linter() throws Exception {
        assertThat(helm("lint", "--strict", EVERY_VALUE)).endsWith("exit 0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --set=nodeSelecter.pool=payments              | nodeSelecter
            --set=migration.toleration[0].key=a           | toleration
            --set=resources.limits.memroy=1Gi             | memroy
            --set=replicaCount=two                        | replicaCount
            --set-json=image.tag=1.10                     | tag
            --set=image.pullPolicy=always                 | pullPolicy
            --set=tolerations[0].effect=Never             | effect
            --set=migration.nodeSelector.spot=true        | spot
            --set=env[0].name=A,env[0].value=1            | env
            --set=subPath=refunds/                        | subPath
            --set=serviceMonitor.interval=30              | interval
            --set=networkPolicy.httpFrom[0].namespace=a   | httpFrom
            --set=podDisruptionBudget.minAvailable=half   | minAvailable
            """)
    void error_says_which_helm_value_is_invalid(String argument, String name) throws Exception {
        assertThat(helm("template", argument)).contains("schema", name).endsWith("exit 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --set=database.url=                           | database.url must be a URL like
            --set=workflowAuthentication=                 | workflowAuthentication must be namespace
            --set=migration.secret=refunds                | secret and migration.secret must differ
            --set=webhookIngress.host=                    | webhookIngress.host must be like
            --set-json=networkPolicy.httpFrom=[]          | networkPolicy.httpFrom must list
            --set-json=networkPolicy.managementFrom=[]    | networkPolicy.managementFrom must list Prometheus
            """)
    void missing_or_unsafe_helm_value_fails_with_helpful_message(String argument, String message) throws Exception {
        assertThat(helm("template", EVERY_VALUE, argument)).contains(message).endsWith("exit 1");
    }

    @Test
    void pods_get_only_the_privileges_and_secrets_they_need() throws Exception {
        Map<String, JsonNode> objects = rendered();

        assertThat(List.of(objects.get(JOB), objects.get(DEPLOYMENT))).allSatisfy(owner -> {
            assertThat(owner.at(POD + "/securityContext")).isEqualTo(yaml("""
                    {runAsNonRoot: true, runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001,
                     seccompProfile: {type: RuntimeDefault}}"""));
            assertThat(owner.at(CONTAINER + "/securityContext")).isEqualTo(yaml("""
                    {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}"""));
            assertThat(text(owner, POD + "/automountServiceAccountToken")).isEqualTo("false");
            assertThat(owner.at(CONTAINER + "/volumeMounts").findValuesAsString("mountPath"))
                    .contains("/tmp");
        });
        assertThat(objects.get(JOB).findValuesAsString("secretName")).containsExactly("refunds-migration");
        assertThat(objects.get(DEPLOYMENT).findValuesAsString("secretName")).containsExactly("refunds");
    }

    @ParameterizedTest
    @ValueSource(strings = {DEPLOYMENT, JOB})
    void pod_settings_apply_to_both_deployment_and_migration_job(String name) throws Exception {
        JsonNode values = yaml(Files.readString(Folders.home().resolve(EVERY_VALUE_FILE)));

        JsonNode owner = rendered(EVERY_VALUE).get(name);

        assertThat(List.of(
                        "imagePullSecrets",
                        "nodeSelector",
                        "tolerations",
                        "affinity",
                        "priorityClassName",
                        "initContainers"))
                .allSatisfy(field -> assertThat(owner.at(POD + "/" + field)).isEqualTo(values.required(field)));
        assertThat(List.of("resources", "envFrom"))
                .allSatisfy(
                        field -> assertThat(owner.at(CONTAINER + "/" + field)).isEqualTo(values.required(field)));
        assertThat(owner.at(CONTAINER + "/env").values()).contains(values.at("/env/0"));
        assertThat(owner.at(CONTAINER + "/volumeMounts").values()).contains(values.at("/volumeMounts/0"));
        assertThat(owner.at(POD + "/volumes").values()).contains(values.at("/volumes/0"));
        assertThat(owner.findValuesAsString("sizeLimit")).containsExactly("1Gi");
        assertThat(text(owner, CONTAINER + "/image")).isEqualTo("registry.example/refund-fence:1234567");
        assertThat(text(owner, CONTAINER + "/imagePullPolicy")).isEqualTo("Always");
        assertThat(text(owner, CONTAINER + "/securityContext/privileged")).isEqualTo("false");
        assertThat(text(owner, POD + "/automountServiceAccountToken")).isEqualTo("true");
        assertThat(text(owner, POD + "/securityContext/runAsUser")).isEqualTo("1000680000");
        assertThat(owner.at(POD + "/securityContext").propertyNames()).doesNotContain("runAsGroup");
        assertThat(text(owner, "/spec/template/metadata/annotations/example.com~1owner"))
                .isEqualTo("payments");
        assertThat(text(owner, LABELS + "/team")).isEqualTo("payments");
        assertThat(text(owner, LABELS + "/app.kubernetes.io~1name")).isEqualTo("payouts");
        JsonNode spread = owner.at(POD + "/topologySpreadConstraints");
        assertThat(selects(spread.at("/0/labelSelector/matchLabels"), owner.at(LABELS)))
                .isTrue();
        assertThat(spread.get(1)).isEqualTo(values.at("/topologySpreadConstraints/1"));
    }

    @Test
    void helm_values_appear_in_rendered_kubernetes_objects() throws Exception {
        Map<String, JsonNode> objects = rendered(EVERY_VALUE);

        JsonNode deployment = objects.get(DEPLOYMENT);
        assertThat(text(deployment, "/spec/replicas")).isEqualTo("3");
        assertThat(deployment.findValuesAsString("failureThreshold")).containsExactlyInAnyOrder("90", "9", "2");
        JsonNode service = objects.get("Service/refunds");
        assertThat(text(service, "/spec/type")).isEqualTo("LoadBalancer");
        assertThat(service.at("/spec/ports")).isEqualTo(yaml("[{name: http, port: 80, targetPort: http}]"));
        assertThat(service.at("/metadata/annotations")).isEqualTo(yaml("example.com/scheme: internal"));
        assertThat(selects(service.at("/spec/selector"), deployment.at(LABELS))).isTrue();
        assertThat(selects(service.at("/spec/selector"), objects.get(JOB).at(LABELS)))
                .isFalse();
        JsonNode budget = objects.get("PodDisruptionBudget/refunds").path("spec");
        assertThat(budget.propertyNames()).doesNotContain("maxUnavailable");
        assertThat(text(budget, "/minAvailable")).isEqualTo("50%");
        assertThat(objects.get("Ingress/refunds").findValuesAsString("path"))
                .containsExactly("/refunds/desk", "/refunds/operator");
    }

    @Test
    void migration_job_settings_override_shared_pod_settings() throws Exception {
        Map<String, JsonNode> objects = rendered(
                EVERY_VALUE,
                "--set=migration.nodeSelector.disk=ssd,migration.serviceAccountName=schema-owner",
                "--set-json=migration.tolerations=[]");

        assertThat(objects.get(JOB).at(POD + "/nodeSelector")).isEqualTo(yaml("disk: ssd"));
        assertThat(objects.get(JOB).at(POD).propertyNames()).doesNotContain("tolerations");
        assertThat(text(objects.get(JOB), POD + "/serviceAccountName")).isEqualTo("schema-owner");
        assertThat(objects).doesNotContainKey("ServiceAccount/refunds-migration");
        assertThat(objects.get(DEPLOYMENT).at(POD + "/nodeSelector")).isEqualTo(yaml("pool: payments"));
    }

    @Test
    void service_account_and_network_policy_are_created_before_migration_job() throws Exception {
        Map<String, JsonNode> objects = rendered(EVERY_VALUE);

        assertThat(text(objects.get(JOB), POD + "/serviceAccountName")).isEqualTo("refunds-migration");
        assertThat(text(objects.get(DEPLOYMENT), POD + "/serviceAccountName")).isEqualTo("refunder");
        assertThat(List.of("ServiceAccount/refunder", "ServiceAccount/refunds-migration"))
                .allSatisfy(name -> assertThat(text(objects.get(name), "/metadata/annotations/example.com~1role"))
                        .isEqualTo("refunds"));
        assertThat(List.of("ServiceAccount/refunds-migration", "NetworkPolicy/refunds-migration"))
                .allSatisfy(name -> {
                    JsonNode annotations = objects.get(name).at("/metadata/annotations");
                    assertThat(text(annotations, "/helm.sh~1hook")).isEqualTo("pre-install,pre-upgrade");
                    assertThat(text(annotations, "/helm.sh~1hook-weight")).isEqualTo("-1");
                });
    }

    @Test
    void ingress_exposes_webhooks_without_exposing_desk() throws Exception {
        Map<String, JsonNode> objects = rendered(
                "--set=ingress.enabled=false,podDisruptionBudget.enabled=false",
                "--set=serviceAccount.create=false,serviceAccount.name=existing");

        assertThat(objects)
                .containsOnlyKeys(JOB, DEPLOYMENT, "ConfigMap/refunds", "Service/refunds", "Ingress/refunds-webhooks");
        JsonNode ingress = objects.get("Ingress/refunds-webhooks");
        assertThat(ingress.findValuesAsString("path")).containsExactly("/refunds/webhooks");
        assertThat(text(ingress, "/spec/ingressClassName")).isEqualTo("public");
        assertThat(ingress.at("/spec/tls")).isEqualTo(yaml("[{hosts: [hooks.example.com], secretName: hooks-tls}]"));
        assertThat(List.of(JOB, DEPLOYMENT))
                .allSatisfy(name -> assertThat(text(objects.get(name), POD + "/serviceAccountName"))
                        .isEqualTo("existing"));
    }

    @Test
    void prometheus_job_name_in_service_monitor_matches_alert_rules() throws Exception {
        Map<String, JsonNode> objects = rendered(EVERY_VALUE);

        JsonNode monitor = objects.get("ServiceMonitor/refunds");
        JsonNode service = objects.get("Service/refunds-metrics");
        assertThat(selects(monitor.at("/spec/selector/matchLabels"), service.at("/metadata/labels")))
                .isTrue();
        assertThat(text(monitor, "/spec/endpoints/0/port")).isEqualTo(text(service, "/spec/ports/0/name"));
        assertThat(text(service, "/spec/clusterIP")).isEqualTo("None");
        assertThat(text(monitor, "/spec/endpoints/0/interval")).isEqualTo("30s");
        assertThat(text(monitor, "/metadata/labels/release")).isEqualTo("prometheus");
        assertThat(Folders.home().resolve("deploy/prometheus/alerts.yml"))
                .content()
                .contains("up{job=\"" + text(monitor, "/spec/endpoints/0/relabelings/0/replacement") + "\"}");
    }

    @Test
    void network_policy_allows_only_configured_sources_on_each_port() throws Exception {
        JsonNode values =
                yaml(Files.readString(Folders.home().resolve(EVERY_VALUE_FILE))).path("networkPolicy");
        Map<String, JsonNode> objects = rendered(EVERY_VALUE);
        Map<String, JsonNode> withoutPrometheus = rendered(
                EVERY_VALUE, "--set=serviceMonitor.enabled=false", "--set-json=networkPolicy.managementFrom=[]");

        assertThat(objects.get("NetworkPolicy/refunds").at("/spec/ingress"))
                .isEqualTo(yaml("[{ports: [{port: 8080}], from: %s}, {ports: [{port: 8081}], from: %s}]"
                        .formatted(values.get("httpFrom"), values.get("managementFrom"))));
        assertThat(withoutPrometheus
                        .get("NetworkPolicy/refunds")
                        .at("/spec/ingress")
                        .findValuesAsString("port"))
                .containsExactly("8080");
        Map.of("NetworkPolicy/refunds", DEPLOYMENT, "NetworkPolicy/refunds-migration", JOB)
                .forEach((policy, owner) -> {
                    JsonNode spec = objects.get(policy).path("spec");
                    JsonNode labels = objects.get(owner).at(LABELS);
                    assertThat(selects(spec.at("/podSelector/matchLabels"), labels))
                            .isTrue();
                    assertThat(spec.at("/egress").findValuesAsString("port")).containsExactly("53", "53", "6446");
                });
    }

    @Test
    void configuration_generated_by_helm_passes_application_validation() throws Exception {
        Map<String, JsonNode> objects = rendered();
        String secret = "s".repeat(32);
        write(
                "etc/refunds/settings.yml",
                objects.get("ConfigMap/refunds").at("/data/settings.yml").asString());
        for (String key : List.of(
                "refunds.db.password",
                "refunds.callers.shop.secrets",
                "refunds.providers.ledger.secret",
                "refunds.desk.session-key")) {
            write("run/secrets/refunds/" + key, secret + "\n");
        }
        write("run/secrets/refunds/password-of-ann", "{noop}" + secret + "\n");
        Map<String, Object> variables = new HashMap<>();
        objects.get(DEPLOYMENT)
                .at(CONTAINER + "/env")
                .forEach(variable -> variables.put(
                        variable.path("name").asString(),
                        variable.path("value").asString().replaceAll(":/(?=etc|run)", ":" + root + "/")));
        var environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));

        ConfigDataEnvironmentPostProcessor.applyTo(environment);

        assertThat(SettingsCheck.validate(Binder.get(environment))).isEmpty();
        RefundsProperties settings = Binder.get(environment).bindOrCreate("refunds", RefundsProperties.class);
        assertThat(settings.workflowAuthentication()).isEqualTo(RefundsProperties.WorkflowAuthentication.SIGNATURE);
        assertThat(settings.db().password()).isEqualTo(secret);
        assertThat(settings.callers().get("shop").secrets()).containsExactly(secret);
        assertThat(settings.callers().get("shop").limits()).containsEntry("EUR", 5_000_000L);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
