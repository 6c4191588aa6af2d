package dev.refundfence.engine.migration;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.CASES;
import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REFUND_TRANSITIONS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.engine.schema.DefaultSchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jooq.Converter;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.TableField;

/** The words that schemas 1 and 2 stored and schema 3 has replaced. Reading a row with an unknown word throws, even in a history. */
final class RenamedWords {

    /** The name of {@link #statements} in a migration's plan. */
    static final String SCRIPT = "renamed words";

    // Each line has a new word, and the old words that it replaces.
    private static final Map<String, String> REVIEW_REASONS = renames("""
            outcome_unknown      declined_after_unknown no_resend_guarantee ambiguous_lookup difference_unclear
            fix_and_resend       provider_unreachable internal_error refused_for_now request_altered
            check_payment        captured_less captured_more payment_unsupported total_differs
            possible_duplicate   refunded_outside
            data_loss            lost_commits
            decision_unapproved  transfer_unapproved
            reversal_declined    reversal_refused
            decline_unclear      refusal_unclear""");

    private static final Map<String, String> STOP_REASONS = renames("""
            decision_unapproved         transfer_unapproved
            external_money_unconfirmed  other_money_unconfirmed
            possible_duplicate          refunded_outside
            payment_currency_mismatch   payment_currency_differs
            request_invalid             request_cannot_be_rendered request_altered
            no_lookup                   no_look_up
            credentials_rejected        credentials_refused
            asked_to_wait               locked_out
            look_up_first               key_too_old
            stalled                     daily_batch turn_taken database_in_doubt lost_commits webhook_gap batch_cancelled
            stalled                     payment_unread captured_more other_refund_pending total_differs refusal_unexplained""");

    private static final Map<String, String> CAUSES = renames("""
            rejected       refused
            manual_payout  paid_another_way""");

    private static final Map<String, String> CODES = renames("""
            payment_currency_mismatch  payment_currency_differs
            balance_reserved           balance_undecided
            not_confirmed              repeat_unconfirmed
            id_corrupted               id_damaged""");

    private static final Map<String, String> SOURCES = renames("lookup inferred total");

    private static final Map<TableField<?, ?>, Map<String, String>> COLUMNS = new LinkedHashMap<>();

    static {
        Map<String, String> waits = new TreeMap<>(STOP_REASONS);
        REVIEW_REASONS.forEach((old, word) -> waits.put("review_" + old, "review_" + word));
        COLUMNS.put(REFUND_JOBS.WAITS_FOR, waits);
        COLUMNS.put(REFUND_JOBS.REVIEW_REASON, REVIEW_REASONS);
        COLUMNS.put(REFUND_JOBS.FAILURE_CODE, CODES);
        COLUMNS.put(REFUND_JOBS.LANE, renames("lookup look_up"));
        COLUMNS.put(REFUND_ATTEMPTS.STOP_REASON, STOP_REASONS);
        COLUMNS.put(REFUND_ATTEMPTS.ENDED_AS, CAUSES);
        COLUMNS.put(REFUND_TRANSITIONS.CAUSE, CAUSES);
        COLUMNS.put(REFUND_TRANSITIONS.REVIEW_REASON, REVIEW_REASONS);
        COLUMNS.put(PROVIDER_OBSERVATIONS.REVIEW_REASON, REVIEW_REASONS);
        COLUMNS.put(OUTFLOWS.SOURCE, SOURCES);
        COLUMNS.put(
                CASES.REASON, renames("recorded_refund_mismatch booking_differs\nreport_unconfirmed hint_unproven"));
        COLUMNS.put(BATCHES.PAUSE, renames("operator failover\nmany_failures early_failures"));
        COLUMNS.put(BATCH_LINES.ERROR_CODE, CODES);
        COLUMNS.put(BATCH_VERDICTS.CODE, CODES);
        COLUMNS.put(BATCH_VERDICTS.VERDICT, renames("rejected refused\nneeds_confirmation looks_repeated"));
        COLUMNS.put(
                OUTBOX_EVENTS.TYPE, renames("external.recorded outside.booked\nexternal.reversed outside.reversed"));
    }

    private static final Map<String, Map<String, String>> EVENT_FIELDS =
            new TreeMap<>(Map.of("review_reason", REVIEW_REASONS, "failure_code", CODES, "source", SOURCES));

    /** Words without a successor, whose rows {@code 2-convert.sql} converts. */
    private static final Map<TableField<?, ?>, Set<String>> CONVERTED_BY_SCRIPT = Map.of(
            REFUND_JOBS.WAITS_FOR, Set.of("held_turn", "held_webhook_gap"),
            REVIEW_RESOLUTIONS.RESOLUTION, Set.of("accept_gap"));

    private RenamedWords() {}

    private static Map<String, String> renames(String lines) {
        Map<String, String> newByOld = new TreeMap<>();
        lines.lines()
                .map(line -> List.of(line.split(" +")))
                .forEach(words -> words.subList(1, words.size()).forEach(old -> newByOld.put(old, words.getFirst())));
        return newByOld;
    }

    /** The same statements in the same order at every call. */
    static List<String> statements() {
        List<String> updates = new ArrayList<>();
        COLUMNS.forEach((column, words) -> updates.add("UPDATE %s SET %s = %s"
                        .formatted(column.getTable().getName(), column.getName(), choose(column.getName(), words))
                + where(column.getName(), words)));
        EVENT_FIELDS.forEach((field, words) -> {
            String value = "JSON_VALUE(payload, '$." + field + "')";
            updates.add("UPDATE outbox_events SET payload = JSON_SET(payload, '$.%s', %s)"
                            .formatted(field, choose(value, words))
                    + where(value, words));
        });
        return updates;
    }

    private static String choose(String value, Map<String, String> words) {
        return words.entrySet().stream()
                .map(rename -> " WHEN '%s' THEN '%s'".formatted(rename.getKey(), rename.getValue()))
                .collect(Collectors.joining("", "CASE " + value, " END"));
    }

    private static String where(String value, Map<String, String> words) {
        return " WHERE " + value + " IN ('" + String.join("', '", words.keySet()) + "')";
    }

    /**
     * Rejects an old database with a word that no release wrote, while it is still unchanged.
     *
     * @param parts the database's columns, as {@link DamageCheck} names them
     */
    static void requireKnownWords(DSLContext sql, Set<String> parts) {
        for (Table<?> table : DefaultSchema.DEFAULT_SCHEMA.getTables()) {
            for (Field<?> column : table.fields()) {
                boolean holdsWords =
                        column.getConverter().fromType() == String.class && column.getType() != String.class;
                if (holdsWords && parts.contains("column " + table.getName() + "." + column.getName())) {
                    requireKnownWords(sql, table.getName(), column);
                }
            }
        }
    }

    private static void requireKnownWords(DSLContext sql, String table, Field<?> column) {
        String name = table + "." + column.getName();
        String query = "SELECT DISTINCT " + name + " FROM " + table + " WHERE " + name + " IS NOT NULL";
        for (String word : sql.fetch(query).getValues(0, String.class)) {
            if (!isKnown(column, word)) {
                throw DamageCheck.rejection("it is damaged, because " + name + " has the value '" + word
                        + "', which no release writes. Correct those rows, or restore a backup.");
            }
        }
    }

    /** Whether the column can be read once this word of an old database is converted. */
    static boolean isKnown(Field<?> column, String word) {
        try {
            return CONVERTED_BY_SCRIPT.getOrDefault(column, Set.of()).contains(word)
                    || read(
                                    column.getConverter(),
                                    COLUMNS.getOrDefault(column, Map.of()).getOrDefault(word, word))
                            != null;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static <T> Object read(Converter<T, ?> converter, String word) {
        return converter.from(converter.fromType().cast(word));
    }
}
