package dev.refundfence.app.conventions;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.domain.properties.HasOwner;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.SingleAttemptHttpClient;
import dev.refundfence.services.Folders;
import dev.refundfence.sql.TransactionRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.TableRecord;
import org.jooq.UpdatableRecord;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Test;

/** Checks which packages may depend on which, and where each library may be used. */
class ArchitectureTest {

    private static final String BASE = "dev.refundfence";
    private static final String ENGINE = BASE + ".engine";

    /** Stands for the package of {@code Engine} itself, which wires the features below it. */
    private static final String ROOT = "";

    /** The engine's features. Each may use only those before it (docs/explanation/architecture.md). */
    private static final List<String> FEATURES = List.of(
            "types",
            "schema",
            "db",
            "books",
            "refund",
            "evidence",
            "dispatch",
            "worker",
            "intake",
            "review",
            "batch",
            "situation",
            "settlement",
            "recovery",
            "report",
            "login",
            ROOT,
            "migration");

    /** Public only so that the engine's other features can use them. */
    private static final List<String> ENGINE_INTERNALS = List.of(
            "db.CaseInsensitiveLookup",
            "db.DatabaseClock",
            "books.PaymentTables",
            "books.PaymentLocks",
            "books.PaymentRegistry",
            "books.BooksReader",
            "books.DisputeReports",
            "books.Disputes",
            "books.Cases",
            "books.LockedOutflow",
            "books.Outflows",
            "books.outbox.OutboxWriter",
            "evidence.OutflowRecorder",
            "evidence.ReconcileTriggers",
            "dispatch.WorkQueue");

    private static final Pattern ENGINE_PACKAGE =
            Pattern.compile("dev\\.refundfence\\.engine\\.([a-z.]*)(?<=\\.)[A-Z]");

    /** A batch's tables, in jOOQ or in plain SQL. */
    private static final Pattern BATCH_DATA =
            Pattern.compile("BATCHES|(?i:batch_(lines|verdicts))|(FROM|JOIN) batches");

    private static final Pattern BATCH_LABEL =
            Pattern.compile("(?i:batch_?status)|BATCH_ID|[gs]etBatchId|batchId\\(|Requester\\.Batch");

    /** These touch no refund: Spring Session's tables, a request's nonce, and the health checks' own connections. */
    private static final String SQL_OUTSIDE_THE_ENGINE =
            ".*\\.(DeskSessions|NonceStep|DatabaseWritesHealth|HealthIndicators).*";

    private static final Set<String> WRITES = Set.of(
            "update",
            "updateQuery",
            "insertInto",
            "insertQuery",
            "mergeInto",
            "delete",
            "deleteFrom",
            "deleteQuery",
            "truncate");

    static final JavaClasses CODE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages(BASE);

    @Test
    void domain_types_do_not_depend_on_libraries_or_io_or_the_clock() {
        noClasses()
                .that()
                .resideInAnyPackage(BASE + ".core", BASE + ".refund", ENGINE + ".types", ENGINE + "..rules")
                .should()
                .dependOnClassesThat()
                .resideOutsideOfPackages(
                        BASE + ".core",
                        BASE + ".refund",
                        ENGINE + ".types",
                        ENGINE + "..rules",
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
    void workflow_code_uses_no_nondeterministic_apis() {
        noClasses()
                .that()
                .resideInAPackage(BASE + ".workflow")
                // It parses bytes in memory, for which Jackson declares IOException.
                .and()
                .doNotHaveSimpleName("RequestDecoder")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        ENGINE + "..",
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

    /**
     * {@code Tx.update(REFUND_JOBS)} does not compile. These rules close the other ways to write the table: its updatable record, a plain
     * jOOQ context, and statements that are built without a context. RowWritersTest covers SQL in strings.
     */
    @Test
    void only_the_refund_package_can_write_refunds() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ENGINE + ".refund", ENGINE + ".schema..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(RefundJobsRecord.class)
                .check(CODE);
        noClasses()
                .that()
                .resideOutsideOfPackages(ENGINE + ".refund", ENGINE + ".db", ENGINE + ".migration", BASE + ".sql")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(DSLContext.class, UpdatableRecord.class, TableRecord.class)
                .check(CODE);
        assertThat(calls(CODE.stream()
                        .filter(type ->
                                !Set.of(ENGINE + ".refund", ENGINE + ".db").contains(type.getPackageName()))))
                .filteredOn(call -> call.getTargetOwner().isEquivalentTo(DSL.class))
                .isNotEmpty()
                .noneMatch(call -> WRITES.contains(call.getName()));
        // Tx checks the table of these three methods, so its other ways to start a write are off limits.
        assertThat(calls(CODE.stream()))
                .filteredOn(call -> call.getTargetOwner().isEquivalentTo(Tx.class) && WRITES.contains(call.getName()))
                .isNotEmpty()
                .allMatch(call -> Set.of("update", "insertInto", "deleteFrom").contains(call.getName())
                        && call.getTarget().getRawParameterTypes().size() == 1);
    }

    private static Stream<JavaMethodCall> calls(Stream<JavaClass> from) {
        return from.flatMap(type -> type.getMethodCallsFromSelf().stream());
    }

    // Reads the sources, because the compiler inlines constants, and ArchUnit then misses the dependency.
    @Test
    void engine_packages_do_not_import_from_higher_layers() throws IOException {
        Path engine = Folders.home().resolve("engine/src/main/java/" + ENGINE.replace('.', '/'));
        try (Stream<Path> files = Files.walk(engine)) {
            assertThat(files.filter(Files::isRegularFile)).isNotEmpty().allSatisfy(file -> {
                String feature = file.getParent().equals(engine)
                        ? ROOT
                        : engine.relativize(file).getName(0).toString();
                String source = Files.readString(file);
                assertThat(ENGINE_PACKAGE
                                .matcher(source)
                                .results()
                                .map(used -> used.group(1).replaceFirst("\\..*", "")))
                        .isSubsetOf(FEATURES.subList(0, FEATURES.indexOf(feature) + 1));
            });
        }
        // The packages that jOOQ generates refer to each other.
        slices().matching(ENGINE + ".(**)")
                .should()
                .beFreeOfCycles()
                .check(CODE.that(JavaClass.Predicates.resideOutsideOfPackage(ENGINE + ".schema..")));
    }

    @Test
    void core_does_not_depend_on_batches() throws IOException {
        Path engine = Folders.home().resolve("engine/src/main/java/" + ENGINE.replace('.', '/'));
        List<String> storeOrShowTheLabel =
                List.of("RefundDraft.java", "RefundColumns.java", "Refund.java", "RefundEvents.java");
        for (String feature : FEATURES.subList(FEATURES.indexOf("db"), FEATURES.indexOf("batch"))) {
            try (Stream<Path> files = Files.walk(engine.resolve(feature))) {
                assertThat(files.filter(Files::isRegularFile)).isNotEmpty().allSatisfy(file -> {
                    String source = Files.readString(file);
                    assertThat(source).as("%s", file).doesNotContainPattern(BATCH_DATA);
                    if (!storeOrShowTheLabel.contains(file.getFileName().toString())) {
                        assertThat(source).as("%s", file).doesNotContainPattern(BATCH_LABEL);
                    }
                });
            }
        }
    }

    @Test
    void engine_internals_are_not_used_outside_the_engine() {
        Class<?>[] internals = ENGINE_INTERNALS.stream()
                .map(name -> CODE.get(ENGINE + "." + name).reflect())
                .toArray(Class<?>[]::new);
        noClasses()
                .that()
                .resideOutsideOfPackage(ENGINE + "..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(internals)
                .orShould()
                .dependOnClassesThat(JavaClass.Predicates.resideInAPackage(ENGINE + ".refund")
                        .and(DescribedPredicate.not(
                                JavaClass.Predicates.belongTo(JavaClass.Predicates.simpleName("WaitingRefunds")))))
                .check(CODE);
    }

    @Test
    void only_app_and_http_packages_depend_on_spring() {
        noClasses()
                .that()
                .resideOutsideOfPackages(BASE + ".app..", BASE + ".http..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.springframework..")
                .check(CODE);
    }

    @Test
    void only_the_engine_and_the_sql_module_run_sql() {
        noClasses()
                .that()
                .resideOutsideOfPackages(BASE + ".sql..", ENGINE + "..", BASE + ".services..")
                .and()
                .haveNameNotMatching(SQL_OUTSIDE_THE_ENGINE)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.jooq..", "org.springframework.jdbc.core..")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Tx.class, Connection.class, Statement.class, PreparedStatement.class)
                .orShould()
                .callMethodWhere(JavaCall.Predicates.target(HasOwner.Predicates.With.<JavaClass>owner(
                                JavaClass.Predicates.assignableTo(TransactionRunner.class)))
                        .and(JavaCall.Predicates.target(HasName.Predicates.nameMatching("run|read|write"))))
                .check(CODE);
    }

    @Test
    void only_allowed_packages_depend_on_temporal() {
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
    void app_packages_have_no_cycles_and_do_not_import_cli() {
        slices().matching(BASE + ".app.(**)").should().beFreeOfCycles().check(CODE);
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

    /** For MySQL jOOQ writes them with a row alias or a list of derived columns, which the embedded MariaDB rejects. */
    @Test
    void no_statement_uses_syntax_that_mariadb_rejects() {
        assertThat(calls(CODE.stream()).map(call -> call.getTarget().getFullName()))
                .filteredOn(method -> method.startsWith("org.jooq."))
                .isNotEmpty()
                .noneMatch(method ->
                        method.contains(".onDuplicateKeyUpdate(") || method.contains(".fetchCount(org.jooq.Select"));
    }
}
