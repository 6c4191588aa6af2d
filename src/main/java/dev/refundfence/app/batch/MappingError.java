package dev.refundfence.app.batch;

import dev.refundfence.core.LowerCaseEnum;

/** What is wrong with an export's column mapping. The API names the parameter to fix, and the desk names the field of its form. */
public enum MappingError implements LowerCaseEnum {
    HAS_OWN_KEYS,
    OCCASION_INVALID,
    NO_STATUS_COLUMN,
    REASON_TOO_LONG,
    COLUMN_UNKNOWN,
    NO_PROVIDER,
    PROVIDER_UNKNOWN,
    NO_ID_COLUMN,
    NO_CAPTURED_COLUMN,
    NO_HEADER,
    TWO_SELLERS,
    SELLER_UNSUPPORTED,
    NO_AMOUNT,
    CURRENCY_INVALID,
    ITEMS_WITH_ALL,
    NO_CURRENCY,
    AMOUNT_INVALID,
    NO_CURRENCY_COLUMN
}
