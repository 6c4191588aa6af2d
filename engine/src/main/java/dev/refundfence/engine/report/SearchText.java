package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.METADATA_INDEX;
import static dev.refundfence.engine.schema.Tables.MONEY_MOVEMENTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PAYMENT_ALIASES;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.db.CaseInsensitiveLookup;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.MetadataIndex;
import dev.refundfence.engine.report.SearchCandidates.Range;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Record1;
import org.jooq.Record2;
import org.jooq.Result;
import org.jooq.Select;
import org.jooq.TableField;
import org.jooq.impl.DSL;

/**
 * Turns the text of the operators' search box into SQL, trying it as an id, a bank reference, a value of metadata and an amount. {@code matches} selects the
 * matching rows of {@code refund_jobs}, which all lie in the index {@code ranges}.
 * {@code matchesMovement} selects the rows of {@code money_movements} that match even without a refund.
 */
record SearchText(List<Range> ranges, Condition matches, Condition matchesMovement) {

    // An order number as a customer writes it: 20377, #20377, order 20377.
    private static final Pattern ORDER_NUMBER = Pattern.compile("(?:\\p{L}+[.:]?\\h+){0,2}#?(\\d{1,20})");
    private static final Pattern ID_ENDING_IN_DIGITS = Pattern.compile("(.*\\D)?(\\d+)");
    private static final int PREFIX_SAMPLE_SIZE = 200;
    private static final int MAX_PREFIXES = 10;
    private static final int MAX_UNREQUESTED = 1_000;

    static SearchText of(Tx tx, String text, List<String> metadataFields) {
        Set<String> ids = possibleIds(tx, text);
        List<SearchedAmount> amounts = SearchedAmount.readingsOf(text);
        List<Long> refundIds = new ArrayList<>(refundIdsMatching(tx, text, ids));
        if (!amounts.isEmpty()) {
            newestUnrequested(tx, amounts).getValues(MONEY_MOVEMENTS.JOB_ID).stream()
                    .filter(Objects::nonNull)
                    .forEach(refundIds::add);
        }
        Condition named = REFUND_JOBS.ID.in(refundIds);
        List<Condition> movements = new ArrayList<>(List.of(DSL.falseCondition()));
        List<Range> ranges = new ArrayList<>(List.of(new Range("PRIMARY", named)));
        List<Condition> matches = new ArrayList<>(List.of(named));
        for (PaymentsRecord payment : paymentsMatching(tx, text, ids)) {
            Condition ofPayment =
                    REFUND_JOBS.CALLER.eq(payment.getCaller()).and(REFUND_JOBS.PAYMENT_ID.eq(payment.getPaymentId()));
            ranges.add(new Range("ix_refund_jobs_payment", ofPayment));
            matches.add(ofPayment);
            movements.add(Movements.isOfPayment(payment.getCaller(), payment.getPaymentId()));
        }
        for (String field : metadataFields) {
            Condition ofEntry = METADATA_INDEX.ENTRY_HASH.eq(MetadataIndex.hash(field, text));
            ranges.add(new Range(
                    METADATA_INDEX.forceIndex("ix_metadata_index_entry"),
                    ofEntry,
                    METADATA_INDEX.CREATED_AT,
                    METADATA_INDEX.JOB_ID));
            // A count, because for EXISTS the server may first read all refunds that have this value.
            matches.add(DSL.field(DSL.selectCount()
                            .from(METADATA_INDEX.forceIndex("PRIMARY"))
                            .where(METADATA_INDEX.JOB_ID.eq(REFUND_JOBS.ID), ofEntry))
                    .gt(0));
        }
        for (SearchedAmount amount : amounts) {
            Condition ofAmount = REFUND_JOBS.AMOUNT_MINOR.eq(amount.minor());
            ranges.add(new Range("ix_refund_jobs_amount", ofAmount));
            matches.add(ofAmount.and(REFUND_JOBS.CURRENCY.in(amount.currencies())));
            movements.add(MONEY_MOVEMENTS
                    .AMOUNT_MINOR
                    .in(amount.minor(), -amount.minor())
                    .and(MONEY_MOVEMENTS.CURRENCY.in(amount.currencies())));
        }
        return new SearchText(ranges, DSL.or(matches), DSL.or(movements));
    }

    /** The newest movements that paid one of these amounts although no refund requested it, each with its refund's ID or null. */
    static Result<Record2<Long, Long>> newestUnrequested(Tx tx, List<SearchedAmount> amounts) {
        return tx.fetch(amounts.stream()
                .<Select<Record2<Long, Long>>>map(amount -> DSL.select(MONEY_MOVEMENTS.ID, MONEY_MOVEMENTS.JOB_ID)
                        .from(MONEY_MOVEMENTS.forceIndex("ix_money_movements_unrequested"))
                        .where(
                                MONEY_MOVEMENTS.UNREQUESTED_MINOR.eq(amount.minor()),
                                MONEY_MOVEMENTS.CURRENCY.in(amount.currencies()))
                        .orderBy(MONEY_MOVEMENTS.ID.desc())
                        .limit(MAX_UNREQUESTED))
                .reduce(Select::unionAll)
                .orElseThrow());
    }

    /**
     * The ids that the text may mean: the text itself, stored keys and payment ids that differ from it only in case,
     * and for a number such as 20377 also ids like {@code order-020377}. No index finds the end of an id, so the number
     * is appended to the commonest prefixes among the newest refunds.
     */
    static Set<String> possibleIds(Tx tx, String text) {
        Set<String> ids = caseVariantsIn(tx, PAYMENTS.PROVIDER_PAYMENT_ID, text);
        for (String caller : callers(tx)) {
            ids.addAll(
                    CaseInsensitiveLookup.findIgnoringCase(tx, PAYMENTS.PAYMENT_ID, PAYMENTS.CALLER.eq(caller), text));
            ids.addAll(
                    CaseInsensitiveLookup.findIgnoringCase(tx, PAYMENTS.NEWEST_ID, PAYMENTS.CALLER.eq(caller), text));
            ids.addAll(CaseInsensitiveLookup.findIgnoringCase(
                    tx, REFUND_JOBS.OPERATION_KEY, REFUND_JOBS.CALLER.eq(caller), text));
        }
        Matcher typed = ORDER_NUMBER.matcher(text);
        if (!typed.matches() || Money.isCurrency(text.replaceFirst("\\h.*", "").toUpperCase(Locale.ROOT))) {
            return ids;
        }
        String number = typed.group(1);
        ids.add(number);
        ids.add("#" + number);
        Map<String, List<String>> digitsByPrefix = tx
                .select(REFUND_JOBS.PAYMENT_ID, REFUND_JOBS.OPERATION_KEY)
                .from(REFUND_JOBS)
                .orderBy(REFUND_JOBS.ID.desc())
                .limit(PREFIX_SAMPLE_SIZE)
                .fetch()
                .stream()
                .flatMap(row -> Stream.of(row.value1(), row.value2()))
                .map(ID_ENDING_IN_DIGITS::matcher)
                .filter(Matcher::matches)
                .collect(Collectors.groupingBy(
                        id -> Objects.toString(id.group(1), ""),
                        Collectors.mapping(id -> id.group(2), Collectors.toList())));
        digitsByPrefix.entrySet().stream()
                .sorted(Comparator.comparingInt(form -> -form.getValue().size()))
                .limit(MAX_PREFIXES)
                .forEach(form -> {
                    int zeros = Math.max(0, form.getValue().getFirst().length() - number.length());
                    ids.add(form.getKey() + number);
                    ids.add(form.getKey() + "0".repeat(zeros) + number);
                });
        return ids;
    }

    /** The payments whose id at the caller or at the provider is one of these. */
    private static List<PaymentsRecord> payments(Tx tx, Set<String> ids) {
        Condition ofAnyCaller = PAYMENTS.CALLER.in(callers(tx));
        return tx.selectFrom(PAYMENTS)
                .where(ofAnyCaller, PAYMENTS.PAYMENT_ID.in(ids))
                .union(DSL.selectFrom(PAYMENTS).where(ofAnyCaller, PAYMENTS.NEWEST_ID.in(ids)))
                .union(DSL.selectFrom(PAYMENTS).where(PAYMENTS.PROVIDER_PAYMENT_ID.in(ids)))
                .fetch();
    }

    /**
     * The {@link #payments} with these ids, and those that the text names in another way: by an alias such as Stripe's {@code ch_1}, or by
     * the provider's id of money that left without a refund of ours, such as a dashboard refund.
     */
    static List<PaymentsRecord> paymentsMatching(Tx tx, String text, Set<String> ids) {
        List<PaymentsRecord> namedOtherwise = tx.select(PAYMENTS.fields())
                .from(PAYMENT_ALIASES)
                .straightJoin(PAYMENTS)
                .on(
                        PAYMENTS.PROVIDER.eq(PAYMENT_ALIASES.PROVIDER),
                        PAYMENTS.PROVIDER_ACCOUNT.eq(PAYMENT_ALIASES.PROVIDER_ACCOUNT),
                        PAYMENTS.PROVIDER_PAYMENT_ID.eq(PAYMENT_ALIASES.PROVIDER_PAYMENT_ID))
                .where(PAYMENT_ALIASES.ALIAS.in(caseVariantsIn(tx, PAYMENT_ALIASES.ALIAS, text)))
                .union(DSL.select(PAYMENTS.fields())
                        .from(OUTFLOWS.forceIndex("uk_outflows_once"))
                        .straightJoin(PAYMENTS)
                        .on(PAYMENTS.CALLER.eq(OUTFLOWS.CALLER), PAYMENTS.PAYMENT_ID.eq(OUTFLOWS.PAYMENT_ID))
                        .where(
                                OUTFLOWS.REFERENCE.in(caseVariantsIn(tx, OUTFLOWS.REFERENCE, text)),
                                OUTFLOWS.JOB_ID.isNull()))
                .fetchInto(PAYMENTS);
        return Stream.concat(payments(tx, ids).stream(), namedOtherwise.stream())
                .distinct()
                .toList();
    }

    // The names of all callers. The unique indexes of payments and refunds begin with the caller, so a search by id can
    // use them only if it lists every caller.
    static List<String> callers(Tx tx) {
        // One query for each caller, because SELECT DISTINCT would read the whole primary key in MariaDB.
        UnaryOperator<String> next = last -> tx.select(DSL.min(PAYMENTS.CALLER))
                .from(PAYMENTS)
                .where(PAYMENTS.CALLER.gt(last))
                .fetchSingle()
                .value1();
        return Stream.iterate(next.apply(""), Objects::nonNull, next).toList();
    }

    private static List<Long> refundIdsMatching(Tx tx, String text, Set<String> keys) {
        // Banks print a reference with blanks between groups of digits, so it is also tried without them.
        Set<String> references = caseVariantsIn(tx, PROVIDER_OBSERVATIONS.BANK_REFERENCE, text);
        references.addAll(caseVariantsIn(tx, PROVIDER_OBSERVATIONS.BANK_REFERENCE, withoutBlanks(text)));
        Select<Record1<Long>> named = selectRefundIds(
                        REFUND_JOBS.CALLER.in(callers(tx)).and(REFUND_JOBS.OPERATION_KEY.in(keys)))
                .union(selectRefundIds(
                        REFUND_JOBS.PROVIDER_REFUND_ID.in(caseVariantsIn(tx, REFUND_JOBS.PROVIDER_REFUND_ID, text))))
                .union(selectRefundIds(REFUND_JOBS.PROVIDER_KEY.in(caseVariantsIn(tx, REFUND_JOBS.PROVIDER_KEY, text))))
                .union(selectRefundIdsByBankReference(references.toArray(String[]::new)));
        return tx.fetch(named).map(Record1::value1);
    }

    /** The text, and the column's values that differ from it only in case. The column must begin an index. */
    private static Set<String> caseVariantsIn(Tx tx, TableField<?, String> column, String text) {
        Set<String> spellings = new HashSet<>(Set.of(text));
        spellings.addAll(CaseInsensitiveLookup.findIgnoringCase(tx, column, DSL.noCondition(), text));
        return spellings;
    }

    /** Selects the ids of the refunds for which the provider has reported one of these bank references. */
    static Select<Record1<Long>> selectRefundIdsByBankReference(String... references) {
        return DSL.select(REFUND_JOBS.ID)
                .from(PROVIDER_OBSERVATIONS)
                .straightJoin(REFUND_JOBS)
                .on(REFUND_JOBS.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT))
                .and(REFUND_JOBS.PROVIDER_REFUND_ID.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID))
                .where(PROVIDER_OBSERVATIONS.BANK_REFERENCE.in(references));
    }

    private static Select<Record1<Long>> selectRefundIds(Condition which) {
        return DSL.select(REFUND_JOBS.ID).from(REFUND_JOBS).where(which);
    }

    private static String withoutBlanks(String text) {
        return text.replaceAll("\\h", "");
    }
}
