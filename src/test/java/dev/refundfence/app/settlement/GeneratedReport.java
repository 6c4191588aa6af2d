package dev.refundfence.app.settlement;

import dev.refundfence.core.Money;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Writes a report in a provider's format, with fees, conversions and rows that are no refunds. */
final class GeneratedReport {

    private static final DateTimeFormatter UTC = format("uuuu-MM-dd HH:mm:ss", 0);
    private static final DateTimeFormatter CET = format("uuuu-MM-dd HH:mm:ss", 1);
    private static final DateTimeFormatter PACIFIC = format("uuuu/MM/dd HH:mm:ss Z", -8);

    private final SampleFormat format;
    private final String account;
    private final Writer out;
    private long transactions;
    private long grossEuros;

    /** A payout or a return. {@code entry} tells two payouts of one refund apart. */
    record Movement(String id, String key, String payment, Money amount, Instant at, int entry) {}

    GeneratedReport(SampleFormat format, String account, Writer out) {
        this.format = format;
        this.account = account;
        this.out = out;
    }

    void begin(Instant from, Instant until) throws IOException {
        out.write('\uFEFF');
        switch (format) {
            case STRIPE ->
                row(
                        "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,description",
                        "customer_facing_amount,customer_facing_currency,payment_intent_id,refund_metadata[provider_key]");
            case ADYEN ->
                row(
                        "Company Account,Merchant Account,Psp Reference,Creation Date,TimeZone,Type,Modification Reference",
                        "Gross Currency,Gross Debit (GC),Gross Credit (GC),Net Currency,Net Debit (NC),Net Credit (NC)",
                        "Commission (NC),Modification Merchant Reference,Batch Number");
            default -> {
                row("\"RH\"", PACIFIC.format(until), "\"A\"", account, "011");
                row("\"FH\",01");
                row("\"SH\"", PACIFIC.format(from), PACIFIC.format(until), account, "\"\"");
                row(
                        "\"CH\",Transaction ID,Invoice ID,PayPal Reference ID,Transaction Event Code",
                        "Transaction Completion Date,Transaction Debit or Credit,Gross Transaction Amount",
                        "Gross Transaction Currency,Fee Debit or Credit,Fee Amount,Fee Currency,Custom Field");
            }
        }
    }

    /** Every amount is settled in euros, at a rate that makes it differ. */
    void refund(Movement refund, boolean isReturn) throws IOException {
        String currency = refund.amount().currency();
        String major = refund.amount().toString().replaceFirst(" .*", "");
        long euros = currency.equals("EUR")
                ? refund.amount().minor()
                : refund.amount().minor() / 3 + 1;
        String sign = isReturn ? "" : "-";
        grossEuros += isReturn ? euros : -euros;
        String net = cents(euros + 11);
        switch (format) {
            case STRIPE ->
                row(
                        "txn_" + refund.id() + refund.entry() + isReturn,
                        UTC.format(refund.at()),
                        "eur",
                        sign + cents(euros),
                        "0.00",
                        sign + cents(euros),
                        isReturn ? "refund_failure" : "refund",
                        refund.id(),
                        "\"REFUND FOR CHARGE (\"\"Shoes\"\", red)\"",
                        sign + major,
                        currency.toLowerCase(Locale.ROOT),
                        refund.payment(),
                        refund.key());
            case ADYEN ->
                row(
                        "Shop",
                        account,
                        refund.payment(),
                        CET.format(refund.at()),
                        "CET",
                        isReturn ? "RefundedReversed" : "Refunded",
                        refund.id(),
                        currency,
                        isReturn ? "," + major : major + ",",
                        "EUR",
                        isReturn ? "," + net : net + ",",
                        "0.11",
                        refund.key(),
                        "" + refund.entry());
            default -> payPalRefund(refund, isReturn, major, euros);
        }
    }

    private void payPalRefund(Movement refund, boolean isReturn, String major, long euros) throws IOException {
        String currency = refund.amount().currency();
        String hundredths = new BigDecimal(major).movePointRight(2).toPlainString();
        String at = PACIFIC.format(refund.at());
        if (isReturn) {
            transaction("R" + refund.id(), "", refund.id(), "T1100", at, "CR", hundredths, currency, ",,,");
        } else {
            transaction(
                    refund.id(),
                    refund.key(),
                    refund.payment(),
                    "T1107",
                    at,
                    "DR",
                    hundredths,
                    currency,
                    "CR,100",
                    currency,
                    "order 7");
        }
        if (currency.equals("JPY")) {
            transaction("A" + refund.id(), refund.key(), refund.id(), "T0200", at, "DR", "" + euros, "EUR,,,,");
            transaction("B" + refund.id(), refund.key(), refund.id(), "T0200", at, "CR", hundredths, currency, ",,,");
        }
    }

    void payment(String id, Instant at) throws IOException {
        grossEuros += 11_900;
        switch (format) {
            case STRIPE ->
                row("txn_" + id, UTC.format(at), "eur,119.00,1.92,117.08,charge", "ch_" + id, ",119.00,eur", id, "");
            case ADYEN ->
                row("Shop", account, id, CET.format(at), "CET,Settled", "C" + id, "EUR,,119.00,EUR,,117.08,1.92,,1");
            default -> transaction(id, ",,T0006", PACIFIC.format(at), "CR,11900,EUR,DR,192,EUR,");
        }
    }

    void end(Instant at) throws IOException {
        switch (format) {
            case STRIPE -> {
                row("txn_payout", UTC.format(at), "eur,-9.00,0.00,-9.00,payout,po_1,,,,,");
                row("Total,,eur", cents(grossEuros - 900));
            }
            case ADYEN ->
                row("Shop", account, "", CET.format(at), "CET,MerchantPayout,\"batch 1, Shop\",,,,EUR,9.00,,,,1");
            default -> {
                row("\"SF\",\"EUR\",1,2,3,4");
                row("\"SC\"", "" + transactions);
                row("\"RC\"", "" + transactions);
                row("\"FF\"", "" + transactions);
            }
        }
        row("");
    }

    private void transaction(String... cells) throws IOException {
        transactions++;
        row("\"SB\"", String.join(",", cells));
    }

    private void row(String... cells) throws IOException {
        out.write(String.join(",", cells) + "\r\n");
    }

    private static String cents(long minor) {
        return BigDecimal.valueOf(minor, 2).toPlainString();
    }

    private static DateTimeFormatter format(String pattern, int hours) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.ofHours(hours));
    }
}
