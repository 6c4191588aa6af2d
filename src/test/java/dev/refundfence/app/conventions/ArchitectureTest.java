package dev.refundfence.app.conventions;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.SingleAttemptHttpClient;
import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks which packages may depend on which, and where each library may be used. */
class ArchitectureTest {

    private static final String BASE = "dev.refundfence";
    private static final String STORE = BASE + ".store";

    /** Lowest first. A package may use only the packages of lower levels. */
    private static final List<List<String>> STORE_LEVELS = List.of(
            List.of("database"),
            List.of("evidence", "outbox"),
            List.of("payment"),
            List.of("job"),
            List.of("inbox", "intake"),
            List.of("review"),
            List.of("query", "settlement", "batch"),
            List.of("operations"));

    /** Public only so that the store's other packages can use them. */
    private static final List<String> STORE_INTERNALS = List.of(
            "database.DatabaseClock",
            "database.PlainSql",
            "evidence.EvidenceFold",
            "evidence.Observation",
            "evidence.ObservationLog",
            "evidence.OutcomeColumns",
            "payment.PaymentTables",
            "payment.DisputeReports",
            "payment.Disputes",
            "payment.Cases",
            "payment.LockedOutflow",
            "payment.Outflows",
            "outbox.OutboxWriter",
            "job.CancelRule",
            "job.EvidenceApplier",
            "job.Jobs",
            "job.LockedRefund",
            "job.LostCommits",
            "job.RefundHistory",
            "job.Transitions",
            "job.WorkQueue");

    private static final Pattern WRITES_REFUND_JOBS = Pattern.compile(
            "(update|insertInto|mergeInto|deleteFrom|delete|truncate)\\s*\\(\\s*(Tables\\.)?REFUND_JOBS\\b"
                    + "|(?i:\\b(update|insert\\s+into|replace\\s+into|delete\\s+from)\\s+refund_jobs\\b)");

    private static final JavaClasses CODE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages(BASE);

    @Test
    void domain_types_use_only_the_jdk_and_no_clock_or_io() {
        noClasses()
                .that()
                .resideInAnyPackage(BASE + ".core", BASE + ".refund", BASE + ".rules")
                .should()
                .dependOnClassesThat()
                .resideOutsideOfPackages(
                        BASE + ".core",
                        BASE + ".refund",
                        BASE + ".rules",
                        BASE + ".provider",
                        "java..",
                        "org.jspecify..")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(ProviderGateway.class, SingleAttemptHttpClient.class)
                .orShould()
                .dependOnClassesThat()
                .resideInAnyPackage("java.io..", "java.nio.file..", "java.net..", "java.sql..")
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(java.time.Clock.class)
                .orShould()
                .callMethod(java.time.Instant.class, "now")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .check(CODE);
    }

    @Test
    void workflow_code_uses_no_clock_threads_io_or_database() {
        noClasses()
                .that()
                .resideInAPackage(BASE + ".workflow")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        BASE + ".store..",
                        BASE + ".provider..",
                        BASE + ".activity..",
                        BASE + ".app..",
                        "java.sql..",
                        "javax.sql..",
                        "java.net..",
                        "java.io..",
                        "java.util.concurrent..",
                        "org.jooq..")
                .check(CODE);
        noClasses()
                .that()
                .resideInAPackage(BASE + ".workflow")
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "getenv", String.class)
                .orShould()
                .callMethod(java.util.UUID.class, "randomUUID")
                .orShould()
                .callMethod(java.time.Instant.class, "now")
                .orShould()
                .callMethod(Math.class, "random")
                .check(CODE);
    }

    @Test
    void store_calls_no_provider_and_does_not_depend_on_temporal_or_the_application() {
        noClasses()
                .that()
                .resideInAPackage(BASE + ".store..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(BASE + ".workflow..", BASE + ".activity..", BASE + ".app..", "io.temporal..")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(ProviderGateway.class, SingleAttemptHttpClient.class)
                .check(CODE);
    }

    @Test
    void store_packages_depend_only_on_lower_levels() {
        List<String> all = STORE_LEVELS.stream()
                .flatMap(List::stream)
                .map(name -> STORE + "." + name)
                .toList();
        classes()
                .that()
                .resideInAPackage(STORE + "..")
                .should()
                .resideInAnyPackage(all.toArray(String[]::new))
                .check(CODE);
        List<String> notLower = new ArrayList<>(all);
        for (List<String> level : STORE_LEVELS) {
            for (String name : level) {
                String own = STORE + "." + name;
                noClasses()
                        .that()
                        .resideInAPackage(own)
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(notLower.stream()
                                .filter(other -> !other.equals(own))
                                .toArray(String[]::new))
                        .check(CODE);
            }
            level.forEach(name -> notLower.remove(STORE + "." + name));
        }
    }

    @Test
    void store_internals_are_not_used_outside_the_store() {
        Class<?>[] internals = STORE_INTERNALS.stream()
                .map(name -> CODE.get(STORE + "." + name).reflect())
                .toArray(Class<?>[]::new);
        noClasses()
                .that()
                .resideOutsideOfPackage(STORE + "..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(internals)
                .check(CODE);
    }

    // Reads the sources, because ArchUnit sees neither SQL text nor arguments.
    @Test
    void only_the_job_package_writes_refund_jobs() throws IOException {
        Path store = Folders.home().resolve("activities/src/main/java/" + STORE.replace('.', '/'));
        List<Path> writers = new ArrayList<>();
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (WRITES_REFUND_JOBS.matcher(Files.readString(file)).find()) {
                    writers.add(store.relativize(file));
                }
            }
        }
        assertThat(writers).isNotEmpty().allMatch(file -> file.startsWith("job"), "in store.job");
    }

    @Test
    void spring_is_used_in_the_application_and_for_http_only() {
        noClasses()
                .that()
                .resideOutsideOfPackages(BASE + ".app..", BASE + ".http..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.springframework..")
                .check(CODE);
    }

    @Test
    void jooq_is_used_only_in_the_store_and_the_sql_module() {
        noClasses()
                .that()
                .resideOutsideOfPackages(BASE + ".sql..", BASE + ".store..", BASE + ".schema..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.jooq..")
                .check(CODE);
    }

    @Test
    void temporal_is_used_in_workflow_activity_and_application_only() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        BASE + ".workflow..", BASE + ".activity..", BASE + ".app..", BASE + ".services..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.temporal..")
                .check(CODE);
    }

    @Test
    void csv_is_parsed_in_one_package() {
        noClasses()
                .that()
                .resideOutsideOfPackage(BASE + ".csv")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.commons.csv..")
                .check(CODE);
    }

    @Test
    void micrometer_is_used_only_in_the_metrics_package() {
        noClasses()
                .that()
                .resideOutsideOfPackage(BASE + ".app.metrics..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.micrometer..")
                .check(CODE);
    }

    @Test
    void application_packages_have_no_cycles_and_only_the_command_line_uses_commands() {
        slices().matching(BASE + ".app.(*)..").should().beFreeOfCycles().check(CODE);
        noClasses()
                .that()
                .resideInAPackage(BASE + ".app..")
                .and()
                .resideOutsideOfPackage(BASE + ".app.cli..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(BASE + ".app.cli..")
                .check(CODE);
    }

    @Test
    void packages_are_free_of_cycles() {
        slices().matching(BASE + ".(*)..").should().beFreeOfCycles().check(CODE);
    }

    /** For MySQL jOOQ writes them with a row alias or a list of derived columns, which the embedded MariaDB refuses. */
    @Test
    void no_statement_uses_syntax_that_mariadb_rejects() {
        assertThat(CODE.stream()
                        .flatMap(type -> type.getMethodCallsFromSelf().stream())
                        .map(call -> call.getTarget().getFullName()))
                .filteredOn(method -> method.startsWith("org.jooq."))
                .isNotEmpty()
                .noneMatch(method ->
                        method.contains(".onDuplicateKeyUpdate(") || method.contains(".fetchCount(org.jooq.Select"));
    }
}
