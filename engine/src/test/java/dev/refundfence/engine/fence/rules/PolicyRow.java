package dev.refundfence.engine.fence.rules;

import java.util.List;
import java.util.stream.Stream;

/**
 * The rows of {@code docs/reference/refund-policy.md}, each with the examples that test it. An example's columns are: name, call history
 * (see {@link CallHistory}), outcome, contract (see {@link Contracts}), seconds since the start, and expected decision.
 */
enum PolicyRow {
    SUCCEEDED("Succeeded", "The provider paid the refund as requested.", "complete", """
            succeeded                                  | send 0 succeeded | succeeded | usual | 1 | complete re_1
            success counts even after every time limit | send 0 unknown, send 60 unknown, lookup 9000000 succeeded | succeeded | usual | 9000000 | complete re_1
            """),
    AMBIGUOUS(
            "Ambiguous",
            "Several refunds match, or the only match may belong to another request.",
            "review outcome_unknown",
            """
            ambiguous | send 0 unknown, lookup 3600 ambiguous | ambiguous | usual | 3601 | review outcome_unknown
            """),
    MISMATCH("Mismatch", "The amount, currency or payment differs from our request.", "review amount_mismatch", """
            mismatch | send 0 mismatch | mismatch | usual | 1 | review amount_mismatch
            """),
    PENDING(
            "Pending",
            "The refund is within `pending-for`. Lookups follow the `polling` schedule.",
            "reschedule reconcile",
            """
            pending, first delay                               | send 0 pending | pending | usual | 1 | reschedule reconcile 60.0s
            pending, after an early lookup                     | send 0 pending, lookup 5 pending | pending | usual | 6 | reschedule reconcile 60.0s
            pending, second delay                              | send 0 pending, lookup 60 pending | pending | usual | 61 | reschedule reconcile 300.0s
            pending, last delay repeats                        | send 0 pending, lookup 60 pending, lookup 360 pending, lookup 3960 pending | pending | usual | 3961 | reschedule reconcile 3600.0s
            pending, sent long after a decline                 | send 0 declined, send 604800 pending | pending | usual | 604801 | reschedule reconcile 60.0s
            found again between two lookups that found nothing | send 0 pending, lookup 100 not_found, lookup 200 pending, lookup 400 not_found | pending | usual | 401 | reschedule reconcile 1.0s
            pending, just within the limit                     | send 0 pending, lookup 60 pending | pending | usual | 604799.999999 | reschedule reconcile 3600.0s
            """),
    VANISHED(
            "Pending",
            "Repeated lookups can no longer find a refund that the provider had accepted.",
            "review outcome_unknown",
            """
            provider no longer finds the refund        | send 0 pending, lookup 100 not_found, lookup 400 not_found | pending | usual | 401 | review outcome_unknown
            provider no longer finds the queued refund | send 0 pending, lookup 100 not_found, lookup 400 not_found | queued | usual | 401 | review outcome_unknown
            """),
    QUEUED(
            "Pending",
            "The provider has queued the refund until you add funds. Lookups continue with no time limit.",
            "reschedule reconcile",
            """
            queued refund has no time limit | send 0 pending | queued | usual | 604800 | reschedule reconcile 3600.0s
            """),
    PENDING_TOO_LONG(
            "Pending", "The refund has been pending for longer than `pending-for`.", "review pending_too_long", """
            pending, limit reached | send 0 pending, lookup 60 pending | pending | usual | 604800 | review pending_too_long
            """),
    FAILED("Failed", "The refund failed, and none of our other requests can still cause it to be paid.", "fail", """
            one send                                         | send 0 failed | failed | retries-failed | 1 | fail account_closed
            one send, reported by a lookup                   | send 0 unknown, lookup 60 failed | failed | retries-failed | 61 | fail account_closed
            the other send never reached the provider        | send 0 unknown, send 400 not_sent, lookup 500 failed | failed | retries-failed | 501 | fail account_closed
            two sends, provider never retries failed refunds | send 0 unknown, send 400 unknown, lookup 500 failed | failed | usual | 501 | fail account_closed
            two sends, provider replays every response       | send 0 unknown, send 400 unknown, lookup 500 failed | failed | replays-all | 501 | fail account_closed
            reported a microsecond after max-in-flight       | send 0 unknown, send 400 unknown, lookup 4000.000001 failed | failed | retries-failed | 4000.000001 | fail account_closed
            """),
    FAILED_NOT_CAPTURED(
            "Failed",
            "The refund failed or was declined because the payment is not captured yet. Retries continue for 25 days.",
            "reschedule send",
            """
            by webhook        | send 0 pending, lookup 60 unknown | failed_early | no-lookup | 61 | reschedule send 3600.0s
            declined for days | send 0 declined, send 200000 declined | too_early | usual | 200001 | reschedule send 86400.0s
            """),
    FAILED_NEVER_CAPTURED(
            "Failed", "The payment is still not captured 25 days after the first send.", "review not_captured", """
            limit reached | send 0 declined, send 2160000 declined | too_early | usual | 2160000 | review not_captured
            """),
    FAILED_FOR_NOW(
            "Failed",
            "None of our other requests can be paid, and an operator must fix the failure's cause, such as a low balance.",
            "review",
            """
            the send was accepted            | send 0 pending, lookup 60 unknown | failed_low | usual | 61 | review insufficient_balance
            a resend was accepted            | send 0 unknown, send 5 pending, lookup 60 unknown | failed_low | no-lookup | 61 | review insufficient_balance
            no response, after max-in-flight | send 0 unknown, lookup 3601 failed | failed_low | usual | 3601 | review insufficient_balance
            """),
    FAILED_FOR_NOW_UNANSWERED(
            "Failed",
            "An operator must fix the failure's cause, but our request got no response and may still reach the provider.",
            "reschedule reconcile",
            """
            no response | send 0 unknown, lookup 60 failed | failed_low | usual | 61 | reschedule reconcile 3539.0s
            """),
    FAILED_ANOTHER_OPEN(
            "Failed",
            "Another send may still arrive and make the provider retry the failed refund.",
            "reschedule reconcile",
            """
            two sends, provider retries failed refunds | send 0 unknown, send 400 unknown, lookup 500 failed | failed | retries-failed | 501 | reschedule reconcile 3499.0s
            two sends, provider guarantees nothing     | send 0 unknown, send 400 unknown, lookup 500 failed | failed | no-guarantee | 501 | reschedule reconcile 3499.0s
            at the end of max-in-flight                | send 0 unknown, send 400 unknown, lookup 4000 failed | failed | retries-failed | 4000 | reschedule reconcile 1.0s
            reported before the end, decided after it  | send 0 unknown, send 400 unknown, lookup 500 failed | failed | retries-failed | 4000.000001 | reschedule reconcile 1.0s
            """),
    FAILED_TOO_LONG(
            "Failed",
            "Another send may have retried the failed refund, and `unknown-for` has passed.",
            "review outcome_unknown",
            """
            no later report within the limit | send 0 unknown, send 400 unknown, lookup 500 failed, lookup 899999 unknown | failed | retries-failed | 900000 | review outcome_unknown
            """),
    DECLINED(
            "Declined",
            "Every send was declined for a permanent reason, or the provider would replay this decline for the "
                    + "idempotency key.",
            "fail",
            """
            the only send                                 | send 0 declined | declined | usual | 1 | fail card_closed
            the earlier send never reached the provider   | send 0 not_sent, send 5 declined | declined | usual | 6 | fail card_closed
            worker crashed before writing the decline     | send 0 declined, lookup 60 not_found | declined | usual | 61 | fail card_closed
            both sends were declined                      | send 0 declined, send 400 declined | declined | usual | 401 | fail card_closed
            a stored decline is final                     | send 0 declined | no_money | replays-all | 1 | fail low
            a stored decline also covers the earlier send | send 0 unknown, send 400 declined | declined | replays-all | 401 | fail card_closed
            """),
    DECLINED_NO_MONEY(
            "Declined",
            "Every send was declined because the merchant's balance is too low.",
            "review insufficient_balance",
            """
            the only send                            | send 0 declined | no_money | usual | 1 | review insufficient_balance
            after a lookup                           | send 0 declined, send 400 declined, lookup 500 not_found | replayed | usual | 501 | review insufficient_balance
            replayed decline on the key's first send | send 0 declined | replayed | usual | 1 | review insufficient_balance
            decline is replayed until the time limit | send 0 declined, send 604799 declined | replayed | usual | 604800 | review insufficient_balance
            """),
    DECLINED_FOR_SELLER(
            "Declined",
            "Every send was declined because the seller's balance is too low.",
            "review seller_balance_low",
            """
            the only send | send 0 declined | seller_low | usual | 1 | review seller_balance_low
            """),
    DECLINED_FOR_NOW(
            "Declined", "Every send was declined for a reason that an operator can fix.", "review fix_and_resend", """
            the only send | send 0 declined | for_now | usual | 1 | review fix_and_resend
            """),
    DECLINED_FOR_A_DISPUTE(
            "Declined",
            "The first send was declined because of a dispute. If we then find that dispute on the payment, the refund "
                    + "is put on hold.",
            "reschedule send",
            """
            the only send | send 0 declined | for_dispute | usual | 1 | reschedule send 1.0s
            """),
    DECLINED_FOR_A_DISPUTE_AGAIN(
            "Declined", "A later send was declined because of a dispute.", "review payment_disputed", """
            the second send | send 0 declined, send 5 declined | for_dispute | usual | 6 | review payment_disputed
            """),
    DECLINED_REVERSAL(
            "Declined",
            "Every send was declined because the seller's share cannot be taken back.",
            "review reversal_declined",
            """
            the only send | send 0 declined | reversal | usual | 1 | review reversal_declined
            """),
    DECLINED_UNCLEAR(
            "Declined",
            "Every send was declined, but the reason may mean that the customer already has the money.",
            "review decline_unclear",
            """
            the only send | send 0 declined | unclear | usual | 1 | review decline_unclear
            """),
    DECLINED_REPLAYED(
            "Declined",
            "We resent the refund, but the provider only repeated an earlier decline whose cause can be fixed. The next send uses a new idempotency key.",
            "reschedule send",
            """
            a resend | send 0 declined, send 9000 declined | replayed | usual | 9001 | reschedule send 1.0s
            """),
    DECLINED_AFTER_UNKNOWN(
            "Declined",
            "One send was declined, but another may have been paid. More lookups are needed.",
            "reschedule reconcile",
            """
            after an unknown send                            | send 0 unknown, send 400 declined | declined | usual | 401 | reschedule reconcile 60.0s
            send after a decline got no response             | send 0 declined, send 90000 unknown | no_money | usual | 90001 | reschedule reconcile 60.0s
            after a send without a stored result             | send 0 -, send 400 declined | declined | usual | 401 | reschedule reconcile 60.0s
            decline reported by a lookup proves nothing      | send 0 unknown, lookup 61 declined | declined | replays-all | 62 | reschedule reconcile 1.0s
            one lookup found nothing                         | send 0 unknown, send 400 declined, lookup 461 not_found | declined | usual | 461 | reschedule reconcile 300.0s
            one lookup found nothing, with outcome not found | send 0 unknown, send 400 declined, lookup 461 not_found | not_found | usual | 461 | reschedule reconcile 300.0s
            the lookup was inconclusive                      | send 0 unknown, send 400 declined, lookup 470 unknown | unknown | usual | 471 | reschedule reconcile 1.0s
            not found without a usable lookup                | send 0 unknown, send 400 declined, lookup 461 not_found | declined | no-lookup | 462 | reschedule reconcile 1.0s
            just within the limit                            | send 0 unknown, send 400 declined, lookup 461 not_found | declined | usual | 7199.999999 | reschedule reconcile 300.0s
            """),
    DECLINED_RESEND(
            "Declined",
            "One send was declined for a fixable reason, lookups confirm that the other created no refund, and a "
                    + "resend is safe. This excludes two declines in a row.",
            "reschedule send",
            """
            the first request was lost           | send 0 unknown, send 400 declined, lookup 461 not_found, lookup 761 not_found | no_money | usual | 762 | reschedule send 1.0s
            send after a decline got no response | send 0 declined, send 400 unknown, lookup 461 not_found, lookup 761 not_found | no_money | usual | 762 | reschedule send 1.0s
            two later sends got no response      | send 0 declined, send 9000 unknown, send 9400 unknown, lookup 9461 not_found, lookup 9761 not_found | no_money | usual | 9762 | reschedule send 762.0s
            """),
    DECLINED_UNRESOLVED(
            "Declined",
            "One send was declined, another may have been paid, and neither more lookups nor a resend can tell.",
            "review outcome_unknown",
            """
            enough lookups found nothing                         | send 0 unknown, send 400 declined, lookup 461 not_found, lookup 3600 not_found | declined | usual | 3601 | review outcome_unknown
            enough lookups found nothing, with outcome not found | send 0 unknown, send 400 declined, lookup 461 not_found, lookup 3600 not_found | not_found | usual | 3601 | review outcome_unknown
            limit reached                                        | send 0 unknown, send 400 declined, lookup 7199 not_found | declined | usual | 7200 | review outcome_unknown
            declined twice in a row                              | send 0 unknown, send 400 declined, send 800 declined, lookup 861 not_found, lookup 3600 not_found | no_money | usual | 3601 | review outcome_unknown
            the key is too old for a resend                      | send 0 declined, send 90000 unknown, lookup 90061 not_found, lookup 93600 not_found | no_money | usual | 93601 | review outcome_unknown
            lookups stayed inconclusive                          | send 0 unknown, send 400 declined, lookup 7199 unknown | unknown | usual | 7200 | review outcome_unknown
            """),
    NOT_SENT("NotSent", "A temporary problem stopped the call. The call is retried with backoff.", "reschedule", """
            first retry repeats the send                   | send 0 not_sent | not_sent | usual | 1 | reschedule send 1.0s
            backoff grows with each retry                  | send 0 not_sent, claim-send 1, send 3 not_sent | not_sent | usual | 4 | reschedule send 4.0s
            backoff is capped at five minutes              | claim-send 0, claim-send 1, claim-send 2, claim-send 3, claim-send 4, claim-send 5, claim-send 6, claim-send 7, claim-send 8, claim-send 9, claim-send 10 | not_sent | usual | 11 | reschedule send 300.0s
            a lookup stays a lookup                        | send 0 unknown, lookup 100 not_sent, claim-lookup 200 | not_sent | usual | 201 | reschedule reconcile 2.0s
            Retry-After is obeyed                          | send 0 not_sent | wait 90 | usual | 1 | reschedule send 90.0s
            Retry-After is capped at an hour               | send 0 not_sent | wait 9999 | usual | 1 | reschedule send 3600.0s
            negative Retry-After                           | send 0 not_sent | wait -5 | usual | 1 | reschedule send 1.0s
            just within the limit                          | send 0 not_sent | not_sent | usual | 7199.999999 | reschedule send 1.0s
            time limit counts from the start of the outage | send 0 unknown, lookup 7100 not_sent | not_sent | usual | 7201 | reschedule reconcile 1.0s
            key age is ignored if every send was declined  | send 0 declined, send 90000 not_sent | not_sent | usual | 90001 | reschedule send 1.0s
            a resend is tried again                        | send 0 unknown, send 400 not_sent | not_sent | usual | 401 | reschedule send 1.0s
            """),
    NOT_SENT_LOOKUP_INSTEAD(
            "NotSent",
            "We could not resend the refund and it is now unsafe to do so, or its last lookup is due.",
            "reschedule reconcile",
            """
            earlier send may have arrived | send 0 unknown, claim-send 3600 | exceeds | usual | 3601 | reschedule reconcile 1.0s
            key expired: look up          | send 0 unknown, send 82000 not_sent | not_sent | usual | 82792 | reschedule reconcile 1.0s
            no guarantee: look up         | send 0 unknown, send 400 not_sent | not_sent | no-guarantee | 401 | reschedule reconcile 1.0s
            """),
    NOT_SENT_OPEN_TOO_LONG(
            "NotSent",
            "Calls have been stopped for `unknown-for`, and an earlier send may have been paid.",
            "review outcome_unknown",
            """
            outage outlasts the time limit                         | send 0 unknown, lookup 100 not_sent, claim-lookup 7299 | not_sent | usual | 7300 | review outcome_unknown
            chargeback after a send without a response             | send 0 unknown, lookup 3600 not_found, claim-send 4000 | lost | usual | 11200 | review outcome_unknown
            low refundable balance after a send without a response | send 0 unknown, lookup 3600 not_found, claim-send 4000 | exceeds | usual | 11200 | review outcome_unknown
            dispute after a send without a response                | send 0 unknown, lookup 3600 not_found, send 4000 not_sent | disputed | usual | 11200 | review outcome_unknown
            """),
    NOT_SENT_INVALID(
            "NotSent",
            "The request cannot be built, or the stored request does not match the refund.",
            "reschedule send",
            """
            first attempt is retried | claim-send 0 | invalid | usual | 1 | reschedule send 1.0s
            """),
    NOT_SENT_PROPOSAL(
            "NotSent",
            "One operator has proposed what to do with the refund, and a second has not approved it yet.",
            "review decision_unapproved",
            """
            decided immediately | send 0 unknown, lookup 3600 not_found, claim-send 4000 | proposal | usual | 4001 | review decision_unapproved
            """),
    NOT_SENT_DISPUTE_LOST(
            "NotSent", "The whole payment was charged back, and no send can have been paid.", "paid another way", """
            decided immediately | send 0 not_sent, claim-send 1 | lost | usual | 2 | paid another way
            """),
    NOT_SENT_EXCEEDS(
            "NotSent",
            "The refundable balance is too low, and no send can have been paid.",
            "review exceeds_refundable",
            """
            decided immediately | claim-send 0 | exceeds | usual | 1 | review exceeds_refundable
            after a decline     | send 0 declined, claim-send 1 | exceeds | usual | 2 | review exceeds_refundable
            """),
    NOT_SENT_DUPLICATE("NotSent", "The refund is a possible duplicate.", "review possible_duplicate", """
            decided immediately | claim-send 0 | duplicate | usual | 1 | review possible_duplicate
            a resend            | send 0 unknown, lookup 3600 not_found, claim-send 4000 | duplicate | usual | 4001 | review possible_duplicate
            """),
    NOT_SENT_CURRENCY(
            "NotSent",
            "The provider shows the payment in a different currency.",
            "fail payment_currency_mismatch",
            """
            decided immediately | claim-send 0 | currency | usual | 1 | fail payment_currency_mismatch
            """),
    NOT_SENT_CAPTURED_LESS(
            "NotSent", "The provider captured less than the registered amount.", "review check_payment", """
            decided immediately | claim-send 0 | less | usual | 1 | review check_payment
            """),
    NOT_SENT_UNSUPPORTED("NotSent", "This kind of payment is not supported.", "review check_payment", """
            decided immediately | claim-send 0 | unsupported | usual | 1 | review check_payment
            """),
    NOT_SENT_NO_PAYMENT("NotSent", "The provider cannot find the payment.", "review fix_and_resend", """
            decided immediately | claim-send 0 | no_payment | usual | 1 | review fix_and_resend
            """),
    NOT_SENT_WAITS(
            "NotSent", "The payment is not captured yet. The refund waits for up to 25 days.", "reschedule", """
            last retry comes at the time limit     | stopped 0 not_captured, stopped 2159800 not_captured | not_captured | usual | 2159900 | reschedule send 100.0s
            retries slow down after 20 days        | stopped 0 not_captured, stopped 1728000 not_captured | not_captured | usual | 1728000 | reschedule send 72000.0s
            an error at the deadline               | stopped 0 not_captured, claim-send 2160000 | not_sent | usual | 2160000 | reschedule send 2.0s
            a started send restarts the time limit | stopped 0 not_captured, send 2160000 not_sent | not_sent | usual | 2160000 | reschedule send 1.0s
            an outage after a wait                 | stopped 0 not_captured, claim-send 90000 | not_sent | usual | 90001 | reschedule send 2.0s
            """),
    NOT_SENT_NOT_CAPTURED(
            "NotSent",
            "The payment is not captured after 25 days, or had already failed when we first fetched it.",
            "review not_captured",
            """
            25 days                                  | stopped 0 not_captured | not_captured | usual | 2160000 | review not_captured
            payment had failed before the first read | stopped 0 capture_ended | capture_ended | usual | 1 | review not_captured
            an earlier send may have been paid       | stopped 0 not_captured, send 9 unknown, stopped 99 capture_ended | capture_ended | no-lookup | 99 | review not_captured
            an outage does not restart the 25 days   | stopped 0 not_captured, stopped 200000 unreachable, stopped 2160000 not_captured | not_captured | usual | 2160000 | review not_captured
            """),
    NOT_SENT_SELLER_AWAITED(
            "NotSent", "The payment's seller has disconnected. The refund waits for up to 7 days.", "reschedule", """
            nothing was sent       | stopped 0 seller_disconnected, stopped 600000 seller_disconnected | seller_disconnected | usual | 600000 | reschedule send 300.0s
            a send got no response | send 0 unknown, lookup 60 not_sent | seller_disconnected | usual | 61 | reschedule reconcile 60.0s
            """),
    NOT_SENT_SELLER_GONE(
            "NotSent",
            "The seller is still disconnected after 7 days, and no send can have been paid.",
            "review seller_disconnected",
            """
            7 days | stopped 0 seller_disconnected, stopped 604800 seller_disconnected | seller_disconnected | usual | 604800 | review seller_disconnected
            """),
    NOT_SENT_CAPTURE_ENDED(
            "NotSent",
            "The payment failed while the refund waited for its capture, and no send can have been paid.",
            "fail capture_ended",
            """
            the debit fails | stopped 0 not_captured, stopped 60 capture_ended | capture_ended | usual | 61 | fail capture_ended
            """),
    NOT_SENT_DISPUTED(
            "NotSent",
            "A dispute has stopped the send for `unknown-for`, and no send can have been paid.",
            "review payment_disputed",
            """
            dispute lasts until the time limit | claim-send 0 | disputed | usual | 7200 | review payment_disputed
            """),
    NOT_SENT_TOO_LONG(
            "NotSent",
            "Another problem has stopped the send for `unknown-for`, and no send can have been paid.",
            "review fix_and_resend",
            """
            limit reached             | send 0 not_sent | not_sent | usual | 7200 | review fix_and_resend
            the request stays invalid | claim-send 0 | invalid | usual | 7200 | review fix_and_resend
            """),
    UNKNOWN_SEND(
            "Unknown",
            "A send got no clear response. A lookup follows after `visibility-delay`.",
            "reschedule reconcile",
            """
            lookup waits for the visibility delay | send 0 unknown | unknown | usual | 1 | reschedule reconcile 60.0s
            after a send that never started       | claim-send 0 | unknown | usual | 1 | reschedule reconcile 60.0s
            """),
    UNKNOWN_LOOKUP(
            "Unknown",
            "A lookup got no clear response. The lookup is retried with backoff.",
            "reschedule reconcile",
            """
            after a lookup                                        | send 0 unknown, lookup 60 unknown | unknown | usual | 61 | reschedule reconcile 1.0s
            backoff grows with each retry                         | send 0 unknown, lookup 60 unknown, lookup 61 -, lookup 63 unknown | unknown | usual | 64 | reschedule reconcile 4.0s
            backoff also grows when a webhook contradicts lookups | send 0 unknown, lookup 60 not_found, lookup 61 not_found, lookup 63 not_found | unknown | usual | 64 | reschedule reconcile 4.0s
            unconfirmed webhook while the provider is unavailable | send 0 unknown, lookup 60 not_found, lookup 61 not_sent | unknown | usual | 62 | reschedule reconcile 2.0s
            just within the limit                                 | send 0 unknown, lookup 60 unknown | unknown | usual | 7199.999999 | reschedule reconcile 1.0s
            limit from the first send, not claim                  | claim-send 0, send 5000 unknown, lookup 5060 unknown | unknown | usual | 12199.999999 | reschedule reconcile 1.0s
            provider has no lookup and no guarantee               | send 0 unknown, lookup 60 unknown | unknown | no-lookup-no-guarantee | 61 | reschedule reconcile 1.0s
            """),
    UNKNOWN_TOO_LONG(
            "Unknown",
            "The outcome is still unknown after `unknown-for`, and operators have not confirmed the payout.",
            "review outcome_unknown",
            """
            limit reached                                       | send 0 unknown, lookup 7199 unknown | unknown | usual | 7200 | review outcome_unknown
            without a send the limit starts at the first lookup | claim-send 0, lookup 60 unknown | unknown | usual | 7260 | review outcome_unknown
            provider has no lookup, and the limit has passed    | send 0 unknown, lookup 60 unknown | unknown | no-lookup | 7200 | review outcome_unknown
            not found without a usable lookup, for too long     | send 0 unknown, lookup 60 not_found | not_found | no-lookup | 7200 | review outcome_unknown
            """),
    RESEND_INSTEAD_OF_LOOKUP(
            "Unknown or NotFound",
            "A send may have arrived and cannot be looked up, but a resend is safe.",
            "reschedule send",
            """
            resend replaces the missing lookup | send 0 unknown, lookup 60 unknown | unknown | no-lookup | 61 | reschedule send 1.0s
            each resend waits longer           | send 0 unknown, lookup 1 unknown, send 400 unknown, lookup 401 unknown | unknown | no-lookup | 402 | reschedule send 402.0s
            lookup needs a provider refund ID  | send 0 unknown, lookup 60 not_found | not_found | by-id | 61 | reschedule send 1.0s
            no lookup exists for this payment  | send 0 unknown, no-lookup 60 | unknown | usual | 61 | reschedule send 1.0s
            """),
    NO_LOOKUP_AND_NO_RESEND(
            "Unknown",
            "A send may have arrived, the provider has no lookup for this payment, and a resend is not safe.",
            "review outcome_unknown",
            """
            decided immediately | send 0 unknown, no-lookup 60 | unknown | no-guarantee | 61 | review outcome_unknown
            """),
    NOTHING_SENT(
            "NotFound",
            "No send can have reached the provider. This also applies if the provider has no lookup.",
            "reschedule send",
            """
            provider has no lookup, and nothing was sent            | claim-send 0, lookup 60 unknown | unknown | no-lookup | 61 | reschedule send 0.0s
            no send was started                                     | claim-send 0, lookup 60 not_found | not_found | usual | 61 | reschedule send 0.0s
            nothing reached the provider                            | send 0 not_sent, lookup 60 not_found | not_found | usual | 61 | reschedule send 0.0s
            lookup needs a provider refund ID, and nothing was sent | claim-send 0, lookup 60 unknown | unknown | by-id | 61 | reschedule send 0.0s
            second failure is retried with backoff                  | claim-send 0, lookup 60 not_found, claim-send 61, lookup 121 not_found | not_found | usual | 122 | reschedule send 1.0s
            backoff grows with each retry                           | claim-send 0, lookup 60 not_found, claim-send 61, lookup 121 not_found, claim-send 122, lookup 182 not_found, send 183 not_sent, lookup 243 not_found | not_found | usual | 244 | reschedule send 4.0s
            just within the limit                                   | claim-send 0, lookup 60 not_found, claim-send 7000, lookup 7060 not_found | not_found | usual | 7199.999999 | reschedule send 1.0s
            a wait for a capture has its own limit                  | stopped 0 not_captured, claim-send 7250, lookup 7300 not_found | not_found | usual | 7301 | reschedule send 0.0s
            """),
    NOTHING_SENT_TOO_LONG(
            "NotFound",
            "No send has reached the provider, because our workers have kept stalling for `unknown-for`.",
            "review fix_and_resend",
            """
            limit reached                        | claim-send 0, lookup 60 not_found, claim-send 7200, lookup 7259 not_found | not_found | usual | 7260 | review fix_and_resend
            limit reached where no lookup exists | claim-send 0, claim-lookup 60, claim-send 61, claim-lookup 7200 | unknown | no-lookup | 7260 | review fix_and_resend
            """),
    NOT_FOUND_UNCONFIRMED(
            "NotFound",
            "A send may have arrived, and more lookups are needed to confirm that it created no refund.",
            "reschedule reconcile",
            """
            lookup came before the visibility delay          | send 0 -, lookup 30 not_found | not_found | usual | 31 | reschedule reconcile 29.0s
            exactly at the visibility delay                  | send 0 unknown, lookup 60 not_found, lookup 360 not_found | not_found | usual | 361 | reschedule reconcile 300.0s
            too few lookups                                  | send 0 unknown, lookup 60.000001 not_found | not_found | usual | 61 | reschedule reconcile 300.0s
            too few lookups over a long enough period        | send 0 unknown, lookup 61 not_found, lookup 361 not_found | not_found | three-lookups | 361 | reschedule reconcile 1.0s
            enough lookups over too short a period           | send 0 unknown, lookup 60.000001 not_found, lookup 360 not_found | not_found | usual | 361 | reschedule reconcile 1.0s
            count restarts after a resend                    | send 0 unknown, lookup 61 not_found, lookup 361 not_found, send 400 unknown, lookup 461 not_found | not_found | usual | 462 | reschedule reconcile 300.0s
            count restarts after a resend that never arrived | send 0 unknown, lookup 61 not_found, send 400 not_sent, lookup 461 not_found | not_found | usual | 462 | reschedule reconcile 300.0s
            """),
    NOT_FOUND_WITHOUT_LOOKUP(
            "NotFound",
            "A send may have arrived, lookups need a provider refund ID that we do not have, and a resend is not safe.",
            "reschedule reconcile",
            """
            without a usable lookup | send 0 unknown, lookup 60 not_found | not_found | no-lookup-no-guarantee | 61 | reschedule reconcile 1.0s
            """),
    NOT_FOUND_RESEND(
            "NotFound",
            "Lookups confirm that the refund does not exist, and a resend is safe.",
            "reschedule send",
            """
            allowed, and the key is valid                    | send 0 unknown, lookup 60.000001 not_found, lookup 360.000001 not_found | not_found | usual | 361 | reschedule send 1.0s
            a microsecond before the key is too old          | send 0 unknown, lookup 60.000001 not_found, lookup 360.000001 not_found | not_found | usual | 82790.999999 | reschedule send 1.0s
            later resend waits as long as has already passed | send 0 unknown, send 400 unknown, lookup 461 not_found, lookup 761 not_found | not_found | usual | 762 | reschedule send 762.0s
            later resend waits at most an hour               | send 0 unknown, send 7199.999999 unknown, lookup 7260 not_found, lookup 7560 not_found | not_found | usual | 7561 | reschedule send 3600.0s
            """),
    NOT_FOUND_NO_GUARANTEE(
            "NotFound",
            "Lookups confirm that the refund does not exist, but a resend is not safe.",
            "review outcome_unknown",
            """
            resend window has just ended              | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | usual | 82792 | review outcome_unknown
            resend window would end before the resend | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | usual | 82791 | review outcome_unknown
            provider guarantees nothing               | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | no-guarantee | 3601 | review outcome_unknown
            provider has no idempotency keys          | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | keyless | 3601 | review outcome_unknown
            """),
    NOT_FOUND_LAST_RESEND(
            "NotFound",
            "Lookups confirm that the refund does not exist, and we have already resent it after `unknown-for`.",
            "review outcome_unknown",
            """
            last resend came after the time limit | send 0 unknown, send 7200 unknown, lookup 7261 not_found, lookup 10800 not_found | not_found | usual | 10801 | review outcome_unknown
            """),
    REPORT_AGAINST_DECLINE(
            "Unknown",
            "Every send was declined, but the provider also reported the refund as paid. Lookups try to confirm that for up to `unknown-for`.",
            "reschedule reconcile",
            """
            wrong settlement line arrives days later | send 0 declined, lookup 900000 not_found, lookup 900300 not_found | unknown | usual | 900301 | reschedule reconcile 2.0s
            """),
    LAST_LOOKUP(
            "Any",
            "The refund needs review, but a send got no response. The review waits for one last lookup after `max-in-flight`.",
            "reschedule reconcile",
            """
            no resend is allowed                        | send 0 unknown, lookup 60.000001 not_found, lookup 360.000001 not_found | not_found | no-guarantee | 361 | reschedule reconcile 3239.0s
            another amount                              | send 0 unknown, lookup 60 mismatch | mismatch | usual | 61 | reschedule reconcile 3539.0s
            the last lookup started too early           | send 0 unknown, lookup 3599 mismatch | mismatch | usual | 3601 | reschedule reconcile 1.0s
            external money stops the resend             | send 0 unknown, claim-send 400 | duplicate | usual | 401 | reschedule reconcile 3199.0s
            the resend was stopped until the time limit | send 0 unknown, claim-send 400 | exceeds | usual | 7600 | reschedule reconcile 1.0s
            """);

    /** One example of a row. */
    record Example(PolicyRow row, String name, Given given, String decision) {
        @Override
        public String toString() {
            return row + ": " + name;
        }
    }

    /** The inputs of an example. {@code now} is in seconds since the start. */
    record Given(String history, String outcome, String contract, double now) {}

    final String outcome;
    final String condition;
    final String decision;
    private final String examples;

    PolicyRow(String outcome, String condition, String decision, String examples) {
        this.outcome = outcome;
        this.condition = condition;
        this.decision = decision;
        this.examples = examples;
    }

    List<Example> examples() {
        return examples.lines().map(this::example).toList();
    }

    static Stream<Example> all() {
        return Stream.of(values()).flatMap(row -> row.examples().stream());
    }

    private Example example(String line) {
        String[] column = line.split(" *\\| *", -1);
        Given given = new Given(column[1], column[2], column[3], Double.parseDouble(column[4]));
        return new Example(this, column[0], given, column[5].strip());
    }
}
