package dev.refundfence.app.batch;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Generates a file of refunds with their payments, of any length. Ten refunds of 100 share a payment of 1000, in any order; every
 * fiftieth line exceeds every payment.
 */
record NightlyFile(int lines) {

    private static final int REFUNDS_A_PAYMENT = 10;
    private static final int REJECTED_EVERY = 50;
    private static final int AMOUNT = 100;

    static final String CURRENCY = "TWD";

    /** The captured amount of each payment, in minor units. */
    static final int CAPTURED = REFUNDS_A_PAYMENT * AMOUNT;

    /** The number of lines that exceed their payment. */
    int rejected() {
        return lines / REJECTED_EVERY;
    }

    /** How many payments the refunds share. */
    int payments() {
        return (lines + REFUNDS_A_PAYMENT - 1) / REFUNDS_A_PAYMENT;
    }

    /** The n-th payment's id, counted from 0. */
    static String payment(int number) {
        return "batch-pay-" + number;
    }

    /** The provider knows each payment as {@code wallet-<id>/<id>}. */
    Path write(Path file) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write(
                    "operation_key,payment_id,provider,provider_payment_id,captured_minor,amount_minor,currency,reason\n");
            for (int i = 1; i <= lines; i++) {
                int amount = i % REJECTED_EVERY == 0 ? CAPTURED + AMOUNT : AMOUNT;
                String payment = payment((i - 1) / REFUNDS_A_PAYMENT);
                out.write("batch-" + i + "," + payment + ",ledger,wallet-" + payment + "/" + payment + "," + CAPTURED
                        + "," + amount + "," + CURRENCY + ",\"nightly, line " + i + "\"\n");
            }
        }
        return file;
    }
}
