package dev.refundfence.engine.fence.rules;

import java.util.List;
import java.util.stream.Stream;

/**
 * The rows of {@code docs/reference/refund-policy.md}, each with the examples that test it. An example's columns are: name, call history,
 * outcome, contract (see {@link Contracts}), seconds since the start, expected decision.
 */
enum PolicyRow {
    SUCCEEDED("Succeeded", "the money moved as requested, even if other sends are open", "complete", """
            succeeded                             | send 0 succeeded                                           | succeeded | usual | 1       | complete re_1
            succeeded, another open, limits passed | send 0 unknown, send 60 unknown, lookup 9000000 succeeded | succeeded | usual | 9000000 | complete re_1
            """),
    AMBIGUOUS(
            "Ambiguous",
            "several refunds match, or one that may be another operation's",
            "review outcome_unknown",
            """
            ambiguous | send 0 unknown, lookup 3600 ambiguous | ambiguous | usual | 3601 | review outcome_unknown
            """),
    MISMATCH("Mismatch", "amount, currency or payment differ from the request", "review amount_mismatch", """
            mismatch | send 0 mismatch | mismatch | usual | 1 | review amount_mismatch
            """),
    PENDING(
            "Pending",
            "within `pending-for`: poll at the `polling` delay for the refund's age",
            "reschedule reconcile",
            """
            pending, first delay                  | send 0 pending                                                                | pending | usual | 1             | reschedule reconcile 60.0s
            pending, after an early lookup       | send 0 pending, lookup 5 pending                                             | pending | usual | 6             | reschedule reconcile 60.0s
            pending, second delay                 | send 0 pending, lookup 60 pending                                            | pending | usual | 61            | reschedule reconcile 300.0s
            pending, last delay repeats           | send 0 pending, lookup 60 pending, lookup 360 pending, lookup 3960 pending | pending | usual | 3961          | reschedule reconcile 3600.0s
            pending, sent long after a rejection    | send 0 declined, send 604800 pending                                          | pending | usual | 604801        | reschedule reconcile 60.0s
            pending, shown between two misses     | send 0 pending, lookup 100 not_found, lookup 200 pending, lookup 400 not_found | pending | usual | 401       | reschedule reconcile 1.0s
            pending, just within the limit        | send 0 pending, lookup 60 pending                                            | pending | usual | 604799.999999 | reschedule reconcile 3600.0s
            """),
    VANISHED(
            "Pending",
            "the provider no longer shows the refund, and its absence is confirmed",
            "review outcome_unknown",
            """
            vanished | send 0 pending, lookup 100 not_found, lookup 400 not_found | pending | usual | 401 | review outcome_unknown
            vanished while queued | send 0 pending, lookup 100 not_found, lookup 400 not_found | queued | usual | 401 | review outcome_unknown
            """),
    QUEUED(
            "Pending",
            "the provider holds the refund until a top-up: poll without a time limit",
            "reschedule reconcile",
            """
            queued beyond the limit | send 0 pending | queued | usual | 604800 | reschedule reconcile 3600.0s
            """),
    PENDING_TOO_LONG(
            "Pending",
            "`pending-for` has passed since the first send that was not declined",
            "review pending_too_long",
            """
            pending, limit reached  | send 0 pending, lookup 60 pending | pending | usual | 604800 | review pending_too_long
            """),
    FAILED(
            "Failed",
            "no other send is open, or the provider never executes a failed refund again, or the failure was reported after `max-in-flight`",
            "fail",
            """
            one send                              | send 0 failed                                                | failed | again | 1           | fail account_closed
            one send, reported by a lookup       | send 0 unknown, lookup 60 failed                            | failed | again | 61          | fail account_closed
            the other send never left             | send 0 unknown, send 400 not_sent, lookup 500 failed        | failed | again | 501         | fail account_closed
            another is open, failed stays failed  | send 0 unknown, send 400 unknown, lookup 500 failed         | failed | usual | 501         | fail account_closed
            another is open, every response is stored | send 0 unknown, send 400 unknown, lookup 500 failed         | failed | every | 501         | fail account_closed
            reported a microsecond after max-in-flight | send 0 unknown, send 400 unknown, lookup 4000.000001 failed | failed | again | 4000.000001 | fail account_closed
            """),
    FAILED_NOT_CAPTURED(
            "Failed",
            "the same, or every send was declined, because the payment is not captured: for 25 days",
            "reschedule send",
            """
            by webhook | send 0 pending, lookup 60 unknown | failed_early | blind | 61 | reschedule send 3600.0s
            declined for days | send 0 declined, send 200000 declined | too_early | usual | 200001 | reschedule send 86400.0s
            """),
    FAILED_NEVER_CAPTURED("Failed", "the same, 25 days after the first send", "review not_captured", """
            limit reached | send 0 declined, send 2160000 declined | too_early | usual | 2160000 | review not_captured
            """),
    FAILED_FOR_NOW(
            "Failed",
            "no other send can pay, and the reason needs a person: `insufficient_balance` or `decline_unclear`",
            "review",
            """
            the send was accepted | send 0 pending, lookup 60 unknown | failed_low | usual | 61 | review insufficient_balance
            a resend was accepted | send 0 unknown, send 5 pending, lookup 60 unknown | failed_low | blind | 61 | review insufficient_balance
            no response, after max-in-flight | send 0 unknown, lookup 3601 failed | failed_low | usual | 3601 | review insufficient_balance
            """),
    FAILED_FOR_NOW_UNANSWERED(
            "Failed", "the same, but no send was answered, and one may still arrive", "reschedule reconcile", """
            no response | send 0 unknown, lookup 60 failed | failed_low | usual | 61 | reschedule reconcile 3539.0s
            """),
    FAILED_ANOTHER_OPEN(
            "Failed",
            "another send is open, and the provider may execute a failed refund again",
            "reschedule reconcile",
            """
            another is open, failed is tried again | send 0 unknown, send 400 unknown, lookup 500 failed  | failed | again   | 501         | reschedule reconcile 3499.0s
            another is open, nothing is promised   | send 0 unknown, send 400 unknown, lookup 500 failed  | failed | nothing | 501         | reschedule reconcile 3499.0s
            at the end of max-in-flight            | send 0 unknown, send 400 unknown, lookup 4000 failed | failed | again   | 4000        | reschedule reconcile 1.0s
            reported before the end, decided after it | send 0 unknown, send 400 unknown, lookup 500 failed  | failed | again   | 4000.000001 | reschedule reconcile 1.0s
            """),
    FAILED_TOO_LONG("Failed", "the same, and `unknown-for` has passed", "review outcome_unknown", """
            no later report within the limit  | send 0 unknown, send 400 unknown, lookup 500 failed, lookup 899999 unknown | failed | again | 900000 | review outcome_unknown
            """),
    DECLINED("Declined", "every open send was declined, or the provider stores rejections under the key", "fail", """
            the only send                     | send 0 declined                       | declined | usual | 1   | fail card_closed
            the send before never left        | send 0 not_sent, send 5 declined      | declined | usual | 6   | fail card_closed
            the holder died before deciding   | send 0 declined, lookup 60 not_found | declined | usual | 61  | fail card_closed
            both sends were rejected           | send 0 declined, send 400 declined    | declined | usual | 401 | fail card_closed
            a stored rejection is final         | send 0 declined                       | no_money | every | 1   | fail low
            rejections are stored under the key | send 0 unknown, send 400 declined     | declined | every | 401 | fail card_closed
            """),
    DECLINED_NO_MONEY(
            "Declined",
            "every send was rejected, for lack of money in the account",
            "review insufficient_balance",
            """
            the only send        | send 0 declined                                           | no_money | usual | 1      | review insufficient_balance
            after a lookup      | send 0 declined, send 400 declined, lookup 500 not_found | replayed | usual | 501    | review insufficient_balance
            a key's first send   | send 0 declined                                           | replayed | usual | 1      | review insufficient_balance
            replayed for ever    | send 0 declined, send 604799 declined                     | replayed | usual | 604800 | review insufficient_balance
            """),
    DECLINED_FOR_NOW(
            "Declined", "every send was rejected, for another cause that can be fixed", "review fix_and_resend", """
            the only send | send 0 declined | for_now | usual | 1 | review fix_and_resend
            """),
    DECLINED_FOR_A_DISPUTE(
            "Declined",
            "the first send was rejected for a dispute: the checks before the next send hold the refund",
            "reschedule send",
            """
            the only send | send 0 declined | for_dispute | usual | 1 | reschedule send 1.0s
            """),
    DECLINED_FOR_A_DISPUTE_AGAIN("Declined", "a later send was rejected for a dispute", "review payment_disputed", """
            the second send | send 0 declined, send 5 declined | for_dispute | usual | 6 | review payment_disputed
            """),
    DECLINED_REVERSAL(
            "Declined",
            "every send was rejected, because the seller's share cannot be taken back",
            "review reversal_declined",
            """
            the only send | send 0 declined | reversal | usual | 1 | review reversal_declined
            """),
    DECLINED_UNCLEAR(
            "Declined",
            "every send was rejected, for a reason that may mean that the customer has the money",
            "review decline_unclear",
            """
            the only send | send 0 declined | unclear | usual | 1 | review decline_unclear
            """),
    DECLINED_REPLAYED(
            "Declined",
            "a cause that needs a person, and a resend only got the provider's stored response: send under a new key, within `pending-for`",
            "reschedule send",
            """
            a resend | send 0 declined, send 9000 declined | replayed | usual | 9001 | reschedule send 1.0s
            """),
    DECLINED_AFTER_UNKNOWN(
            "Declined",
            "another send may have been executed, and no lookup has settled that",
            "reschedule reconcile",
            """
            after an unknown send              | send 0 unknown, send 400 declined                        | declined  | usual | 401         | reschedule reconcile 60.0s
            a send after a rejection has no response | send 0 declined, send 90000 unknown                      | no_money  | usual | 90001       | reschedule reconcile 60.0s
            after a send without a stored result | send 0 -, send 400 declined                              | declined  | usual | 401         | reschedule reconcile 60.0s
            by a lookup: no rejection of a send | send 0 unknown, lookup 61 declined                      | declined  | every | 62          | reschedule reconcile 1.0s
            one not-found                      | send 0 unknown, send 400 declined, lookup 461 not_found | declined  | usual | 461         | reschedule reconcile 300.0s
            one not-found, decided by itself   | send 0 unknown, send 400 declined, lookup 461 not_found | not_found | usual | 461         | reschedule reconcile 300.0s
            the lookup settled nothing        | send 0 unknown, send 400 declined, lookup 470 unknown   | unknown   | usual | 471         | reschedule reconcile 1.0s
            not found without a usable lookup | send 0 unknown, send 400 declined, lookup 461 not_found | declined  | blind | 462         | reschedule reconcile 1.0s
            just within the limit              | send 0 unknown, send 400 declined, lookup 461 not_found | declined  | usual | 7199.999999 | reschedule reconcile 300.0s
            """),
    DECLINED_RESEND(
            "Declined",
            "the same, but absence is confirmed, the rejection is not final, the newest two sends were not both rejected, and the key allows a resend",
            "reschedule send",
            """
            the first request was lost | send 0 unknown, send 400 declined, lookup 461 not_found, lookup 761 not_found | no_money | usual | 762 | reschedule send 1.0s
            a send after a rejection has no response | send 0 declined, send 400 unknown, lookup 461 not_found, lookup 761 not_found | no_money | usual | 762 | reschedule send 1.0s
            two have none, long after it | send 0 declined, send 9000 unknown, send 9400 unknown, lookup 9461 not_found, lookup 9761 not_found | no_money | usual | 9762 | reschedule send 762.0s
            """),
    DECLINED_UNRESOLVED(
            "Declined",
            "another send may have been executed, no such resend is allowed, and absence is confirmed or `unknown-for` has passed",
            "review outcome_unknown",
            """
            not-found confirmed                    | send 0 unknown, send 400 declined, lookup 461 not_found, lookup 3600 not_found | declined | usual | 3601 | review outcome_unknown
            not-found confirmed, decided by itself | send 0 unknown, send 400 declined, lookup 461 not_found, lookup 3600 not_found | not_found | usual | 3601 | review outcome_unknown
            limit reached                          | send 0 unknown, send 400 declined, lookup 7199 not_found | declined  | usual | 7200 | review outcome_unknown
            rejected twice in a row | send 0 unknown, send 400 declined, send 800 declined, lookup 861 not_found, lookup 3600 not_found | no_money | usual | 3601 | review outcome_unknown
            the key is too old for a resend | send 0 declined, send 90000 unknown, lookup 90061 not_found, lookup 93600 not_found | no_money | usual | 93601 | review outcome_unknown
            the lookup never settled it            | send 0 unknown, send 400 declined, lookup 7199 unknown | unknown | usual | 7200 | review outcome_unknown
            """),
    NOT_SENT("NotSent", "repeat the same action with backoff", "reschedule", """
            the same again                     | send 0 not_sent                                                                                                                                           | not_sent  | usual | 1           | reschedule send 1.0s
            later each time                    | send 0 not_sent, claim-send 1, send 3 not_sent                                                                                                            | not_sent  | usual | 4           | reschedule send 4.0s
            five minutes at most               | claim-send 0, claim-send 1, claim-send 2, claim-send 3, claim-send 4, claim-send 5, claim-send 6, claim-send 7, claim-send 8, claim-send 9, claim-send 10 | not_sent  | usual | 11          | reschedule send 300.0s
            a lookup stays a lookup          | send 0 unknown, lookup 100 not_sent, claim-lookup 200                                                                                                   | not_sent  | usual | 201         | reschedule reconcile 2.0s
            Retry-After is obeyed              | send 0 not_sent                                                                                                                                           | wait 90   | usual | 1           | reschedule send 90.0s
            an hour at most                    | send 0 not_sent                                                                                                                                           | wait 9999 | usual | 1           | reschedule send 3600.0s
            negative Retry-After               | send 0 not_sent                                                                                                                                           | wait -5   | usual | 1           | reschedule send 1.0s
            just within the limit              | send 0 not_sent                                                                                                                                           | not_sent  | usual | 7199.999999 | reschedule send 1.0s
            a send open, the outage only began | send 0 unknown, lookup 7100 not_sent                                                                                                                     | not_sent  | usual | 7201        | reschedule reconcile 1.0s
            all were rejected, the key is old   | send 0 declined, send 90000 not_sent | not_sent | usual | 90001 | reschedule send 1.0s
            a resend is tried again            | send 0 unknown, send 400 not_sent                                                                                                                         | not_sent  | usual | 401         | reschedule send 1.0s
            """),
    NOT_SENT_RESEND_OVER(
            "NotSent",
            "a resend that the contract no longer allows, or whose first send has not been looked up since `max-in-flight` ended",
            "reschedule reconcile",
            """
            it may have arrived | send 0 unknown, claim-send 3600 | exceeds | usual | 3601 | reschedule reconcile 1.0s
            key expired: look up               | send 0 unknown, send 82000 not_sent | not_sent | usual   | 82792 | reschedule reconcile 1.0s
            no guarantee: look up              | send 0 unknown, send 400 not_sent   | not_sent | nothing | 401   | reschedule reconcile 1.0s
            """),
    NOT_SENT_OPEN_TOO_LONG("NotSent", "`unknown-for` has passed and a send is open", "review outcome_unknown", """
            a send open, the outage outlasts the limit | send 0 unknown, lookup 100 not_sent, claim-lookup 7299 | not_sent | usual | 7300 | review outcome_unknown
            lost, but a send is open           | send 0 unknown, lookup 3600 not_found, claim-send 4000 | lost | usual | 11200 | review outcome_unknown
            too little left, but a send is open | send 0 unknown, lookup 3600 not_found, claim-send 4000 | exceeds | usual | 11200 | review outcome_unknown
            disputed, but a send is open       | send 0 unknown, lookup 3600 not_found, send 4000 not_sent | disputed | usual | 11200 | review outcome_unknown
            """),
    NOT_SENT_INVALID(
            "NotSent", "the request cannot be built, or does not match the refund: retry", "reschedule send", """
            at first | claim-send 0 | invalid | usual | 1 | reschedule send 1.0s
            """),
    NOT_SENT_PROPOSAL("NotSent", "an operator's decision awaits its approval", "review decision_unapproved", """
            at once | send 0 unknown, lookup 3600 not_found, claim-send 4000 | proposal | usual | 4001 | review decision_unapproved
            """),
    NOT_SENT_DISPUTE_LOST(
            "NotSent",
            "lost disputes have taken the whole payment, and no send is open or all were declined",
            "paid another way",
            """
            at once | send 0 not_sent, claim-send 1 | lost | usual | 2 | paid another way
            """),
    NOT_SENT_EXCEEDS(
            "NotSent",
            "too little of the payment is left, and no send is open or all were declined",
            "review exceeds_refundable",
            """
            at once           | claim-send 0                  | exceeds | usual | 1 | review exceeds_refundable
            after a rejection   | send 0 declined, claim-send 1 | exceeds | usual | 2 | review exceeds_refundable
            """),
    NOT_SENT_DUPLICATE("NotSent", "the refund is a possible duplicate", "review possible_duplicate", """
            at once  | claim-send 0                 | duplicate | usual | 1 | review possible_duplicate
            a resend | send 0 unknown, lookup 3600 not_found, claim-send 4000 | duplicate | usual | 4001 | review possible_duplicate
            """),
    NOT_SENT_CURRENCY(
            "NotSent", "the provider took the payment in another currency", "fail payment_currency_mismatch", """
            at once | claim-send 0 | currency | usual | 1 | fail payment_currency_mismatch
            """),
    NOT_SENT_CAPTURED_LESS("NotSent", "the provider has captured less than is registered", "review check_payment", """
            at once | claim-send 0 | less | usual | 1 | review check_payment
            """),
    NOT_SENT_UNSUPPORTED("NotSent", "the payment is of a kind that is not supported", "review check_payment", """
            at once | claim-send 0 | unsupported | usual | 1 | review check_payment
            """),
    NOT_SENT_NO_PAYMENT("NotSent", "the provider does not know the payment", "review fix_and_resend", """
            at once | claim-send 0 | no_payment | usual | 1 | review fix_and_resend
            """),
    NOT_SENT_WAITS("NotSent", "it waits for a capture; `unknown-for` does not run", "reschedule", """
            a capture              | stopped 0 not_captured, stopped 2159800 not_captured | not_captured | usual | 2159900 | reschedule send 100.0s
            a debit after 20 days  | stopped 0 not_captured, stopped 1728000 not_captured | not_captured | usual | 1728000 | reschedule send 72000.0s
            an error at the deadline | stopped 0 not_captured, claim-send 2160000    | not_sent | usual | 2160000 | reschedule send 2.0s
            a send begins a new wait | stopped 0 not_captured, send 2160000 not_sent | not_sent | usual | 2160000 | reschedule send 1.0s
            an outage after a wait | stopped 0 not_captured, claim-send 90000            | not_sent     | usual | 90001  | reschedule send 2.0s
            """),
    NOT_SENT_NOT_CAPTURED(
            "NotSent",
            "the payment is not captured after 25 days, or was unpaid at first sight",
            "review not_captured",
            """
            25 days | stopped 0 not_captured | not_captured | usual | 2160000 | review not_captured
            unpaid at first sight | stopped 0 capture_ended | capture_ended | usual | 1 | review not_captured
            a send is open | stopped 0 not_captured, send 9 unknown, stopped 99 capture_ended | capture_ended | blind | 99 | review not_captured
            an outage does not restart them | stopped 0 not_captured, stopped 200000 unreachable, stopped 2160000 not_captured | not_captured | usual | 2160000 | review not_captured
            """),
    NOT_SENT_SELLER_AWAITED(
            "NotSent",
            "the provider gives no access to the payment's seller: for 7 days, even if a send is open",
            "reschedule",
            """
            nothing was sent | stopped 0 seller_disconnected, stopped 600000 seller_disconnected | seller_disconnected | usual | 600000 | reschedule send 300.0s
            a send got no answer | send 0 unknown, lookup 60 not_sent | seller_disconnected | usual | 61 | reschedule reconcile 60.0s
            """),
    NOT_SENT_SELLER_GONE("NotSent", "the same after 7 days, and no send is open", "review seller_disconnected", """
            7 days | stopped 0 seller_disconnected, stopped 604800 seller_disconnected | seller_disconnected | usual | 604800 | review seller_disconnected
            """),
    DECLINED_FOR_SELLER(
            "Declined",
            "every send was rejected, for lack of money in a seller's account",
            "review seller_balance_low",
            """
            the only send | send 0 declined | seller_low | usual | 1 | review seller_balance_low
            """),
    NOT_SENT_CAPTURE_ENDED(
            "NotSent", "the payment was on its way and has failed, and no send is open", "fail capture_ended", """
            the debit fails | stopped 0 not_captured, stopped 60 capture_ended | capture_ended | usual | 61 | fail capture_ended
            """),
    NOT_SENT_DISPUTED(
            "NotSent",
            "`unknown-for` has passed, no send is open, the payment is disputed",
            "review payment_disputed",
            """
            disputed to the end | claim-send 0 | disputed | usual | 7200 | review payment_disputed
            """),
    NOT_SENT_TOO_LONG("NotSent", "`unknown-for` has passed, no send is open", "review fix_and_resend", """
            limit reached  | send 0 not_sent | not_sent | usual | 7200 | review fix_and_resend
            the request stays invalid | claim-send 0 | invalid | usual | 7200 | review fix_and_resend
            """),
    UNKNOWN_SEND("Unknown", "after a send: look up after `visibility-delay`", "reschedule reconcile", """
            after a send: when it can be seen | send 0 unknown | unknown | usual | 1 | reschedule reconcile 60.0s
            after a send that was not begun   | claim-send 0   | unknown | usual | 1 | reschedule reconcile 60.0s
            """),
    UNKNOWN_LOOKUP(
            "Unknown",
            "after a lookup, within `unknown-for`, unless only a resend can ask or operators have confirmed the payout: look up again with backoff",
            "reschedule reconcile",
            """
            after a lookup                       | send 0 unknown, lookup 60 unknown                                   | unknown | usual | 61           | reschedule reconcile 1.0s
            later each time                       | send 0 unknown, lookup 60 unknown, lookup 61 -, lookup 63 unknown | unknown | usual | 64           | reschedule reconcile 4.0s
            a hint against not-founds: later too  | send 0 unknown, lookup 60 not_found, lookup 61 not_found, lookup 63 not_found | unknown | usual | 64 | reschedule reconcile 4.0s
            a hint, and the provider is down      | send 0 unknown, lookup 60 not_found, lookup 61 not_sent            | unknown | usual | 62           | reschedule reconcile 2.0s
            just within the limit                 | send 0 unknown, lookup 60 unknown                                   | unknown | usual | 7199.999999  | reschedule reconcile 1.0s
            limit from the first send, not claim  | claim-send 0, send 5000 unknown, lookup 5060 unknown                | unknown | usual | 12199.999999 | reschedule reconcile 1.0s
            no lookup and a send open            | send 0 unknown, lookup 60 unknown                                   | unknown | mute  | 61           | reschedule reconcile 1.0s
            """),
    UNKNOWN_TOO_LONG(
            "Unknown",
            "after a lookup: `unknown-for` has passed, and operators have not confirmed the payout",
            "review outcome_unknown",
            """
            limit reached                      | send 0 unknown, lookup 7199 unknown | unknown | usual | 7200 | review outcome_unknown
            nothing sent: from the first lookup | claim-send 0, lookup 60 unknown | unknown | usual | 7260 | review outcome_unknown
            no lookup, open for too long      | send 0 unknown, lookup 60 unknown | unknown | blind | 7200 | review outcome_unknown
            not found without a usable lookup, for too long | send 0 unknown, lookup 60 not_found | not_found | blind | 7200 | review outcome_unknown
            """),
    RESEND_IS_THE_QUESTION(
            "Unknown or NotFound",
            "a send is open, no lookup can find it without the provider's id, and the key allows a resend",
            "reschedule send",
            """
            no lookup, so the resend asks | send 0 unknown, lookup 60 unknown                                      | unknown   | blind | 61  | reschedule send 1.0s
            each resend waits longer       | send 0 unknown, lookup 1 unknown, send 400 unknown, lookup 401 unknown | unknown   | blind | 402 | reschedule send 402.0s
            only an id could find it       | send 0 unknown, lookup 60 not_found                                    | not_found | by-id | 61  | reschedule send 1.0s
            none exists for this payment   | send 0 unknown, no-lookup 60                                           | unknown   | usual | 61  | reschedule send 1.0s
            """),
    NO_LOOKUP_AND_NO_RESEND(
            "Unknown",
            "a send is open, the provider has no lookup for this payment, and the key allows no resend",
            "review outcome_unknown",
            """
            at once | send 0 unknown, no-lookup 60 | unknown | nothing | 61 | review outcome_unknown
            """),
    NOTHING_SENT(
            "NotFound, or no lookup exists", "no send is open: at once, then with backoff", "reschedule send", """
            no lookup and no send open                 | claim-send 0, lookup 60 unknown | unknown   | blind | 61          | reschedule send 0.0s
            nothing was begun                           | claim-send 0, lookup 60 not_found                                                                                                                        | not_found | usual | 61          | reschedule send 0.0s
            nothing reached the provider                | send 0 not_sent, lookup 60 not_found                                                                                                                     | not_found | usual | 61          | reschedule send 0.0s
            only an id could find it, and none is known | claim-send 0, lookup 60 unknown                                                                                                                          | unknown   | by-id | 61          | reschedule send 0.0s
            failed before: not at once                  | claim-send 0, lookup 60 not_found, claim-send 61, lookup 121 not_found                                                                                  | not_found | usual | 122         | reschedule send 1.0s
            later each time                             | claim-send 0, lookup 60 not_found, claim-send 61, lookup 121 not_found, claim-send 122, lookup 182 not_found, send 183 not_sent, lookup 243 not_found | not_found | usual | 244         | reschedule send 4.0s
            just within the limit                       | claim-send 0, lookup 60 not_found, claim-send 7000, lookup 7060 not_found                                                                               | not_found | usual | 7199.999999 | reschedule send 1.0s
            a wait for a capture has its own limit      | stopped 0 not_captured, claim-send 7250, lookup 7300 not_found | not_found | usual | 7301 | reschedule send 0.0s
            """),
    NOTHING_SENT_TOO_LONG(
            "NotFound, or no lookup exists",
            "no send is open, and our own workers have stalled for `unknown-for`",
            "review fix_and_resend",
            """
            limit reached                             | claim-send 0, lookup 60 not_found, claim-send 7200, lookup 7259 not_found | not_found | usual | 7260 | review fix_and_resend
            limit reached where no lookup exists     | claim-send 0, claim-lookup 60, claim-send 61, claim-lookup 7200           | unknown   | blind | 7260 | review fix_and_resend
            """),
    NOT_FOUND_UNCONFIRMED(
            "NotFound",
            "a send is open; the not-founds since the latest send are too early, too few or too close together",
            "reschedule reconcile",
            """
            before the send can be seen                      | send 0 -, lookup 30 not_found                                                                       | not_found | usual | 31  | reschedule reconcile 29.0s
            exactly at the visibility delay                  | send 0 unknown, lookup 60 not_found, lookup 360 not_found                                          | not_found | usual | 361 | reschedule reconcile 300.0s
            too few                                          | send 0 unknown, lookup 60.000001 not_found                                                          | not_found | usual | 61  | reschedule reconcile 300.0s
            too few, although spread enough                  | send 0 unknown, lookup 61 not_found, lookup 361 not_found                                          | not_found | thrice | 361 | reschedule reconcile 1.0s
            enough, but not spread enough                    | send 0 unknown, lookup 60.000001 not_found, lookup 360 not_found                                   | not_found | usual | 361 | reschedule reconcile 1.0s
            counted anew after a resend                      | send 0 unknown, lookup 61 not_found, lookup 361 not_found, send 400 unknown, lookup 461 not_found | not_found | usual | 462 | reschedule reconcile 300.0s
            counted anew after a resend that failed to leave | send 0 unknown, lookup 61 not_found, send 400 not_sent, lookup 461 not_found                       | not_found | usual | 462 | reschedule reconcile 300.0s
            """),
    NOT_FOUND_BLIND(
            "NotFound",
            "a send is open, no lookup can find it without the provider's id, and no resend is allowed",
            "reschedule reconcile",
            """
            without a usable lookup | send 0 unknown, lookup 60 not_found                           | not_found | mute  | 61   | reschedule reconcile 1.0s
            """),
    NOT_FOUND_RESEND(
            "NotFound",
            "absence is confirmed, and the contract still allows a resend with the same key",
            "reschedule send",
            """
            allowed, and the key is valid      | send 0 unknown, lookup 60.000001 not_found, lookup 360.000001 not_found                | not_found | usual | 361          | reschedule send 1.0s
            a microsecond before it is too old | send 0 unknown, lookup 60.000001 not_found, lookup 360.000001 not_found                | not_found | usual | 82790.999999 | reschedule send 1.0s
            again: as long as it has lasted    | send 0 unknown, send 400 unknown, lookup 461 not_found, lookup 761 not_found           | not_found | usual | 762          | reschedule send 762.0s
            again, within the limit: an hour   | send 0 unknown, send 7199.999999 unknown, lookup 7260 not_found, lookup 7560 not_found | not_found | usual | 7561         | reschedule send 3600.0s
            """),
    NOT_FOUND_NO_GUARANTEE(
            "NotFound",
            "absence is confirmed, and the contract does not allow a resend",
            "review outcome_unknown",
            """
            at key life less margin | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | usual   | 82792 | review outcome_unknown
            it would be too late    | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | usual   | 82791 | review outcome_unknown
            nothing promised        | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | nothing | 3601  | review outcome_unknown
            no key is taken         | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | keyless | 3601  | review outcome_unknown
            """),
    NOT_FOUND_LAST_RESEND(
            "NotFound",
            "absence is confirmed, and the latest send began after `unknown-for`",
            "review outcome_unknown",
            """
            again, the last was past the limit  | send 0 unknown, send 7200 unknown, lookup 7261 not_found, lookup 10800 not_found | not_found | usual | 10801 | review outcome_unknown
            """),
    REPORT_AGAINST_REJECTION(
            "Unknown",
            "every send was declined, and a report that lookups can check says otherwise: wait for that check, up to `unknown-for`",
            "reschedule reconcile",
            """
            a false line, days later | send 0 declined, lookup 900000 not_found, lookup 900300 not_found | unknown | usual | 900301 | reschedule reconcile 2.0s
            """),
    LAST_LOOKUP(
            "Any that leads to review",
            "a send got no answer, and no lookup has begun since `max-in-flight` ended: the review waits for that lookup",
            "reschedule reconcile",
            """
            no resend is allowed | send 0 unknown, lookup 60.000001 not_found, lookup 360.000001 not_found | not_found | nothing | 361 | reschedule reconcile 3239.0s
            another amount | send 0 unknown, lookup 60 mismatch | mismatch | usual | 61 | reschedule reconcile 3539.0s
            the last lookup began too early | send 0 unknown, lookup 3599 mismatch | mismatch | usual | 3601 | reschedule reconcile 1.0s
            other money stops the resend | send 0 unknown, claim-send 400 | duplicate | usual | 401 | reschedule reconcile 3199.0s
            the resend was stopped to the end | send 0 unknown, claim-send 400 | exceeds | usual | 7600 | reschedule reconcile 1.0s
            """);

    /** One example of a row. */
    record Example(PolicyRow row, String name, Given given, String decision) {
        @Override
        public String toString() {
            return row + ": " + name;
        }
    }

    /** The inputs of an example. {@code now}: seconds since the start. */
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
