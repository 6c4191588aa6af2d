package dev.refundfence.engine.books;

/**
 * What only an uploaded file has said about a payment. The caller's first registration confirms or corrects it.
 *
 * @param id that the payment has this payment id, such as an order number
 * @param amount the captured amount and the currency, at a provider that cannot be asked for them
 */
public record FileClaims(boolean id, boolean amount) {

    public static final FileClaims NONE = new FileClaims(false, false);

    public boolean any() {
        return id || amount;
    }
}
