package dev.refundfence.simulator;

/**
 * Why a judge lets something pass that would otherwise break an invariant. {@link Search} counts each. An excuse names something that no
 * product could know or do, or that the simulator cannot follow. A fault of the product is never one.
 */
enum Excuse {
    // The story has no verdict, or none about its sums.
    WRONG_REGISTRATION_SENT(
            "the shop registered a wrong id or currency that cannot be checked, and a send followed it"),
    WRONG_REGISTRATION_STAYS("money moved before the shop corrected its registration, or it never did"),
    FALSE_DECLARATION("the shop declared a false refund that no complete list contradicts"),
    AMBIGUOUS_DECLARATION("the shop declared a refund without its id, and neither amount nor date identifies it"),
    REFUSED_KEY_DECLARED("the shop declared the key of a refused request, which the truth cannot follow"),

    // A debt is paid again, or has no case.
    NEVER_REPORTED("nobody has reported the other payout, and the payment cannot be read"),
    HIDDEN_IN_TOTAL("an unreported return hides the other payout in the payment's total"),
    NOT_LISTED_YET("the provider's list does not show the other payout yet"),
    DECLARED_WITHOUT_KEY("the shop declared the other payout as history, and gave no key"),
    OTHER_AMOUNT(
            "outside money, or an operator's line, of another amount left before the request, or after the refund had arrived"),
    BOTH_BY_HAND("both payouts are dashboard refunds, and no request for their debt ended unpaid"),
    TWO_KEYS("the debt was asked for under two keys, and no record shows that either ended unpaid"),
    OPERATORS_WERE_WARNED("operators were shown the other money, and went on"),

    // The product's records differ from the truth, or it waits, refuses or asks.
    FALSE_INPUT("a caller, an operator or a file has said something untrue that nothing refutes"),
    DATA_LOSS("a restore has lost what the product knew, so its interim balances and waits are not judged"),
    UNCERTAIN_FAILURE("a failure cannot be checked, or the provider has taken it back"),
    REPORT_UNCHECKED("a report about the payment awaits its look-up or its operators"),
    WORKER_HAS_LEASE("a stalled or dead worker holds what the provider has answered"),
    SILENT_PROVIDER("the provider has answered no look-up"),
    BARE_CONTRACT("something went wrong at an archetype, which promises too little to say what can be found out"),
    CASE_IS_OPEN("the difference is in the inbox, and is judged again when operators have closed it"),
    ENDED_BY_OPERATORS("operators themselves have ended their own refund as unpaid"),
    OPERATORS_AT_WORK(
            "operators have proposed a decision on the refund in review, or asked for one that may replace it"),
    JUST_LOOKED_UP("webhooks cause at most one look-up of a refund in the provider's shortest polling interval"),
    SLOW_ROUNDS("the payment had a doubt, during which the simulator's workers run only every few days"),
    SEVERAL_DOUBTS("decisions are not counted where doubts multiply"),
    STORED_REFUSAL("the request did not fit when it was first refused, and a key keeps its answer"),
    READ_HAS_NEWS("a declaration's read may show a return, or refute a report"),
    HISTORY_UNCLEAR("a true declaration cannot be checked, or meets returns or records that contradict it"),
    CORRECTION_TOO_LATE("money has moved, or refunds were asked for in the wrong currency");

    final String why;

    Excuse(String why) {
        this.why = why;
    }

    boolean leavesNoVerdict() {
        return compareTo(REFUSED_KEY_DECLARED) <= 0;
    }
}
