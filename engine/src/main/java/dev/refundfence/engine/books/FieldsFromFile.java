package dev.refundfence.engine.books;

/**
 * Which fields of a payment came from an uploaded file and are not confirmed yet. The caller's first registration of the payment confirms
 * or corrects them.
 *
 * @param id whether the payment ID, such as an order number, came from the file
 * @param amount whether the captured amount and currency came from the file, because the provider has no API to fetch them
 */
public record FieldsFromFile(boolean id, boolean amount) {

    public static final FieldsFromFile NONE = new FieldsFromFile(false, false);

    public boolean any() {
        return id || amount;
    }
}
