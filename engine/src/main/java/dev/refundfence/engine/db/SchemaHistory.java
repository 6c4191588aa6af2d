package dev.refundfence.engine.db;

import java.util.List;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Compares the migrations that a database has recorded with those of this build.
 *
 * <p>A build that knows V3 accepts V3.1, because a minor version may only add what older builds can ignore. It rejects V4, which may have
 * rules that it does not know.
 *
 * @param migrations those of the database and those of this build, ordered by version
 */
public record SchemaHistory(List<MigrationInfo> migrations) {

    public static final String MIGRATIONS = "db/migration";

    /** How the database's schema relates to this build. */
    public sealed interface Status {

        record UpToDate() implements Status {}

        /** The database is empty, or has an earlier schema that {@link #pending} migrations lead on from. */
        record Behind() implements Status {}

        /** The schema is older than this build's first migration. */
        record BeforeBaseline() implements Status {}

        /** A migration was started, and has not finished. */
        record Unfinished() implements Status {}

        /** No migration can help. {@code cause} completes the sentence "The database cannot be used:". */
        record Unusable(String cause) implements Status {}
    }

    /** Only reads. Throws a {@link org.flywaydb.core.api.FlywayException} if the history cannot be read. */
    public static SchemaHistory read(DatabaseLogin login) {
        return read(login, MIGRATIONS);
    }

    /** Like {@link #read(DatabaseLogin)}, but compares with the migrations in this folder of the class path. */
    public static SchemaHistory read(DatabaseLogin login, String location) {
        return new SchemaHistory(
                Stream.of(flyway(login).locations(location).load().info().all())
                        .filter(MigrationInfo::isVersioned)
                        .toList());
    }

    public static FluentConfiguration flyway(DatabaseLogin login) {
        return Flyway.configure()
                .dataSource(login.url(), login.user(), login.password())
                // A configuration mistake must not drop the tables.
                .cleanDisabled(true);
    }

    /** This build's migrations that the database has recorded, oldest first. */
    public List<MigrationInfo> applied() {
        return known().filter(MigrationInfo::isApplied).toList();
    }

    /** This build's migrations that the database lacks, oldest first. */
    public List<MigrationInfo> pending() {
        return known().filter(migration -> !migration.isApplied()).toList();
    }

    private Stream<MigrationInfo> known() {
        return migrations.stream().filter(migration -> migration.getResolvedChecksum() != null);
    }

    public Status status() {
        List<MigrationInfo> known = known().toList();
        MigrationInfo newest = known.getLast();
        for (MigrationInfo recorded : migrations.reversed()) {
            var version = recorded.getVersion();
            if (version.getMajor().compareTo(newest.getVersion().getMajor()) > 0) {
                return new Status.Unusable("a newer version of Refund Fence has migrated it to schema " + version
                        + ", and this version knows only schema " + newest.getVersion() + ". Use the newer version.");
            }
            if (version.compareTo(known.getFirst().getVersion()) < 0) {
                return new Status.BeforeBaseline();
            }
            if (version.compareTo(newest.getVersion()) <= 0
                    && recorded.isApplied()
                    && (!known.contains(recorded) || !recorded.isChecksumMatching())) {
                return new Status.Unusable("its flyway_schema_history has a migration " + version
                        + " that differs from the released one. Either that table was edited,"
                        + " or an unreleased build created the schema.");
            }
        }
        if (applied().stream().anyMatch(migration -> migration.getState().isFailed())) {
            return new Status.Unfinished();
        }
        return pending().isEmpty() ? new Status.UpToDate() : new Status.Behind();
    }

    /** Why this build cannot run on the schema as it is, and what to do; null if it can. */
    public @Nullable String problem() {
        return switch (status()) {
            case Status.UpToDate _ -> null;
            case Status.Behind _ -> "it lacks a migration of this version. Run this version's migrate command.";
            case Status.BeforeBaseline _ ->
                "its schema is from version 0.1 or 0.2. Convert it with the migrate command, as docs/how-to/upgrade.md describes.";
            case Status.Unfinished _ ->
                "a migration is running or was interrupted. Run the migrate command, which continues where it stopped.";
            case Status.Unusable(String cause) -> cause;
        };
    }
}
