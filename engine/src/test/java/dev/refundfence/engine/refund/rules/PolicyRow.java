package dev.refundfence.engine.refund.rules;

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
            "A lookup found one or more refunds at the provider, but we cannot tell whether any of them is ours.",
            "review outcome_unknown",
            """
            ambiguous | send 0 unknown, lookup 3600 ambiguous | ambiguous | usual | 3601 | review outcome_unknown
            """),
    MISMATCH(
            "Mismatch",
            "The provider's refund has a different amount, currency or payment than we requested.",
            "review amount_mismatch",
            """
            mismatch | send 0 mismatch | mismatch | usual | 1 | review amount_mismatch
            """),
    PENDING(
            "Pending",
            "The refund is pending at the provider, and its time limit (`pending-for`) has not passed. We keep polling its status.",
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
    AWAITS_APPROVAL(
            "Pending",
            "The provider holds the request for approval in its own dashboard, and may still pay it.",
            "review provider_approval",
            """
            request awaits approval at the provider | send 0 pending | awaits_approval | usual | 1 | review provider_approval
            """),
    QUEUED(
            "Pending",
            "The provider has queued the refund until you add funds. We keep polling its status with no time limit.",
            "reschedule reconcile",
            """
            queued refund has no time limit | send 0 pending | queued | usual | 604800 | reschedule reconcile 3600.0s
            """),
    PENDING_TOO_LONG(
            "Pending",
            "The refund has been pending at the provider for longer than its time limit (`pending-for`).",
            "review pending_too_long",
            """
            pending, limit reached | send 0 pending, lookup 60 pending | pending | usual | 604800 | review pending_too_long
            """),
    FAILED(
            "Failed",
            "The provider reports that the refund failed, and no request of ours that could still pay it is in flight.",
            "fail",
            """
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
            "Failed",
            "The payment is still not captured 25 days after we first sent the refund.",
            "review not_captured",
            """
            limit reached | send 0 declined, send 2160000 declined | too_early | usual | 2160000 | review not_captured
            """),
    FAILED_FOR_NOW(
            "Failed",
            "The refund failed for a reason that an operator must fix, such as a low balance. No request of ours is still in flight.",
            "review",
            """
            the send was accepted            | send 0 pending, lookup 60 unknown | failed_low | usual | 61 | review insufficient_balance
            a resend was accepted            | send 0 unknown, send 5 pending, lookup 60 unknown | failed_low | no-lookup | 61 | review insufficient_balance
            no response, after max-in-flight | send 0 unknown, lookup 3601 failed | failed_low | usual | 3601 | review insufficient_balance
            """),
    FAILED_FOR_NOW_UNANSWERED(
            "Failed",
            "The refund failed for a reason that an operator must fix. Our own request got no response and may still be in flight, so we look up the refund again first.",
            "reschedule reconcile",
            """
            no response | send 0 unknown, lookup 60 failed | failed_low | usual | 61 | reschedule reconcile 3539.0s
            """),
    FAILED_ANOTHER_OPEN(
            "Failed",
            "The refund failed, but we sent it more than once. A delayed request could still make the provider retry and pay it.",
            "reschedule reconcile",
            """
            two sends, provider retries failed refunds | send 0 unknown, send 400 unknown, lookup 500 failed | failed | retries-failed | 501 | reschedule reconcile 3499.0s
            two sends, provider guarantees nothing     | send 0 unknown, send 400 unknown, lookup 500 failed | failed | no-guarantee | 501 | reschedule reconcile 3499.0s
            at the end of max-in-flight                | send 0 unknown, send 400 unknown, lookup 4000 failed | failed | retries-failed | 4000 | reschedule reconcile 1.0s
            reported before the end, decided after it  | send 0 unknown, send 400 unknown, lookup 500 failed | failed | retries-failed | 4000.000001 | reschedule reconcile 1.0s
            """),
    FAILED_TOO_LONG(
            "Failed",
            "The refund failed, but we sent it more than once. After a day (`unknown-for`), we still do not know whether the other request paid it.",
            "review outcome_unknown",
            """
            no later report within the limit | send 0 unknown, send 400 unknown, lookup 500 failed, lookup 899999 unknown | failed | retries-failed | 900000 | review outcome_unknown
            """),
    DECLINED(
            "Declined",
            "The provider declined the refund for good: either every request got a permanent error, or the provider always repeats its first response to an idempotency key.",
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
            "The provider declined every request because your balance there is too low.",
            "review insufficient_balance",
            """
            the only send                            | send 0 declined | no_money | usual | 1 | review insufficient_balance
            after a lookup                           | send 0 declined, send 400 declined, lookup 500 not_found | replayed | usual | 501 | review insufficient_balance
            replayed decline on the key's first send | send 0 declined | replayed | usual | 1 | review insufficient_balance
            decline is replayed until the time limit | send 0 declined, send 604799 declined | replayed | usual | 604800 | review insufficient_balance
            """),
    DECLINED_FOR_SELLER(
            "Declined",
            "The provider declined every request because the marketplace seller's balance is too low.",
            "review seller_balance_low",
            """
            the only send | send 0 declined | seller_low | usual | 1 | review seller_balance_low
            """),
    DECLINED_FOR_NOW(
            "Declined",
            "The provider declined every request for a reason that an operator can fix.",
            "review fix_and_resend",
            """
            the only send | send 0 declined | for_now | usual | 1 | review fix_and_resend
            """),
    DECLINED_FOR_A_DISPUTE(
            "Declined",
            "The provider declined our first request because the payment is disputed. We check the payment before resending, and put the refund on hold if we find the dispute.",
            "reschedule send",
            """
            the only send | send 0 declined | for_dispute | usual | 1 | reschedule send 1.0s
            """),
    DECLINED_FOR_A_DISPUTE_AGAIN(
            "Declined",
            "We resent the refund, and the provider declined it because the payment is disputed.",
            "review payment_disputed",
            """
            the second send | send 0 declined, send 5 declined | for_dispute | usual | 6 | review payment_disputed
            """),
    DECLINED_REVERSAL(
            "Declined",
            "The provider declined every request because it cannot take the money back from the marketplace seller.",
            "review reversal_declined",
            """
            the only send | send 0 declined | reversal | usual | 1 | review reversal_declined
            """),
    DECLINED_UNCLEAR(
            "Declined",
            "The provider declined every request, with an error that may mean that the customer was already refunded.",
            "review decline_unclear",
            """
            the only send | send 0 declined | unclear | usual | 1 | review decline_unclear
            """),
    DECLINED_REPLAYED(
            "Declined",
            "We resent a declined refund, but the provider only replayed its old response, whose cause may be fixed by now. We send the refund again with a new idempotency key.",
            "reschedule send",
            """
            a resend | send 0 declined, send 9000 declined | replayed | usual | 9001 | reschedule send 1.0s
            """),
    DECLINED_AFTER_UNKNOWN(
            "Declined",
            "We sent the refund more than once, and one request was declined while another may have been paid. We keep looking up the refund.",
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
            "One request was declined for a fixable reason, and another got no response. Lookups find no refund, so we resend it while the idempotency key is valid. We stop resending after two declines in a row.",
            "reschedule send",
            """
            the first request was lost           | send 0 unknown, send 400 declined, lookup 461 not_found, lookup 761 not_found | no_money | usual | 762 | reschedule send 1.0s
            send after a decline got no response | send 0 declined, send 400 unknown, lookup 461 not_found, lookup 761 not_found | no_money | usual | 762 | reschedule send 1.0s
            two later sends got no response      | send 0 declined, send 9000 unknown, send 9400 unknown, lookup 9461 not_found, lookup 9761 not_found | no_money | usual | 9762 | reschedule send 762.0s
            """),
    DECLINED_UNRESOLVED(
            "Declined",
            "One request was declined, but another may have been paid. We have no way left to find out whether it was.",
            "review outcome_unknown",
            """
            enough lookups found nothing                         | send 0 unknown, send 400 declined, lookup 461 not_found, lookup 3600 not_found | declined | usual | 3601 | review outcome_unknown
            enough lookups found nothing, with outcome not found | send 0 unknown, send 400 declined, lookup 461 not_found, lookup 3600 not_found | not_found | usual | 3601 | review outcome_unknown
            limit reached                                        | send 0 unknown, send 400 declined, lookup 7199 not_found | declined | usual | 7200 | review outcome_unknown
            declined twice in a row                              | send 0 unknown, send 400 declined, send 800 declined, lookup 861 not_found, lookup 3600 not_found | no_money | usual | 3601 | review outcome_unknown
            the key is too old for a resend                      | send 0 declined, send 90000 unknown, lookup 90061 not_found, lookup 93600 not_found | no_money | usual | 93601 | review outcome_unknown
            lookups stayed inconclusive                          | send 0 unknown, send 400 declined, lookup 7199 unknown | unknown | usual | 7200 | review outcome_unknown
            """),
    NOT_SENT(
            "NotSent",
            "A temporary problem, such as a rate limit, prevented our call to the provider. We retry the call with backoff.",
            "reschedule",
            """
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
            "Something prevented us from resending the refund. We look it up instead if a resend could now pay twice, or if our earlier request can no longer be in flight.",
            "reschedule reconcile",
            """
            earlier send may have arrived | send 0 unknown, claim-send 3600 | exceeds | usual | 3601 | reschedule reconcile 1.0s
            key expired: look up          | send 0 unknown, send 82000 not_sent | not_sent | usual | 82792 | reschedule reconcile 1.0s
            no guarantee: look up         | send 0 unknown, send 400 not_sent | not_sent | no-guarantee | 401 | reschedule reconcile 1.0s
            """),
    NOT_SENT_OPEN_TOO_LONG(
            "NotSent",
            "An earlier request may have been paid, and something has prevented further calls to the provider for a day (`unknown-for`).",
            "review outcome_unknown",
            """
            outage outlasts the time limit                         | send 0 unknown, lookup 100 not_sent, claim-lookup 7299 | not_sent | usual | 7300 | review outcome_unknown
            chargeback after a send without a response             | send 0 unknown, lookup 3600 not_found, claim-send 4000 | lost | usual | 11200 | review outcome_unknown
            low refundable balance after a send without a response | send 0 unknown, lookup 3600 not_found, claim-send 4000 | exceeds | usual | 11200 | review outcome_unknown
            dispute after a send without a response                | send 0 unknown, lookup 3600 not_found, send 4000 not_sent | disputed | usual | 11200 | review outcome_unknown
            """),
    NOT_SENT_INVALID(
            "NotSent",
            "We cannot build a valid request for the provider, or the request that we saved for resending does not match the refund.",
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
            "NotSent",
            "The whole payment was charged back, and our refund is certainly unpaid.",
            "paid another way",
            """
            decided immediately | send 0 not_sent, claim-send 1 | lost | usual | 2 | paid another way
            """),
    NOT_SENT_EXCEEDS(
            "NotSent",
            "The payment's refundable balance is too low, and our refund is certainly unpaid.",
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
            "The payment is still not captured after 25 days, or it had already failed when we first fetched it from the provider.",
            "review not_captured",
            """
            25 days                                  | stopped 0 not_captured | not_captured | usual | 2160000 | review not_captured
            payment had failed before the first read | stopped 0 capture_ended | capture_ended | usual | 1 | review not_captured
            an earlier send may have been paid       | stopped 0 not_captured, send 9 unknown, stopped 99 capture_ended | capture_ended | no-lookup | 99 | review not_captured
            an outage does not restart the 25 days   | stopped 0 not_captured, stopped 200000 unreachable, stopped 2160000 not_captured | not_captured | usual | 2160000 | review not_captured
            """),
    NOT_SENT_SELLER_AWAITED(
            "NotSent",
            "The marketplace seller has disconnected their account from your platform. The refund waits for up to 7 days.",
            "reschedule",
            """
            nothing was sent       | stopped 0 seller_disconnected, stopped 600000 seller_disconnected | seller_disconnected | usual | 600000 | reschedule send 300.0s
            a send got no response | send 0 unknown, lookup 60 not_sent | seller_disconnected | usual | 61 | reschedule reconcile 60.0s
            """),
    NOT_SENT_SELLER_GONE(
            "NotSent",
            "The seller's account is still disconnected after 7 days, and our refund is certainly unpaid.",
            "review seller_disconnected",
            """
            7 days | stopped 0 seller_disconnected, stopped 604800 seller_disconnected | seller_disconnected | usual | 604800 | review seller_disconnected
            """),
    NOT_SENT_CAPTURE_ENDED(
            "NotSent",
            "The refund was waiting for the payment to be captured, but the payment failed. Our refund is certainly unpaid.",
            "fail capture_ended",
            """
            the debit fails | stopped 0 not_captured, stopped 60 capture_ended | capture_ended | usual | 61 | fail capture_ended
            """),
    NOT_SENT_DISPUTED(
            "NotSent",
            "A dispute has blocked the refund for a day (`unknown-for`), and our refund is certainly unpaid.",
            "review payment_disputed",
            """
            dispute lasts until the time limit | claim-send 0 | disputed | usual | 7200 | review payment_disputed
            """),
    NOT_SENT_TOO_LONG(
            "NotSent",
            "Any other problem, such as an outage, has blocked the refund for a day (`unknown-for`), and our refund is certainly unpaid.",
            "review fix_and_resend",
            """
            limit reached             | send 0 not_sent | not_sent | usual | 7200 | review fix_and_resend
            the request stays invalid | claim-send 0 | invalid | usual | 7200 | review fix_and_resend
            """),
    UNKNOWN_SEND(
            "Unknown",
            "We sent the refund and got no clear response. We look it up once the provider has had time to list it (`visibility-delay`).",
            "reschedule reconcile",
            """
            lookup waits for the visibility delay | send 0 unknown | unknown | usual | 1 | reschedule reconcile 60.0s
            after a send that never started       | claim-send 0 | unknown | usual | 1 | reschedule reconcile 60.0s
            """),
    ABANDONED_SEND(
            "Unknown",
            "The worker died or froze during the send. We look the refund up at once.",
            "reschedule reconcile",
            """
            no result was stored | send 0 - | unknown | usual | 15 | reschedule reconcile 0.0s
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
            "After a day (`unknown-for`), neither the provider nor operators have confirmed whether the refund was paid.",
            "review outcome_unknown",
            """
            limit reached                                       | send 0 unknown, lookup 7199 unknown | unknown | usual | 7200 | review outcome_unknown
            without a send the limit starts at the first lookup | claim-send 0, lookup 60 unknown | unknown | usual | 7260 | review outcome_unknown
            provider has no lookup, and the limit has passed    | send 0 unknown, lookup 60 unknown | unknown | no-lookup | 7200 | review outcome_unknown
            not found without a usable lookup, for too long     | send 0 unknown, lookup 60 not_found | not_found | no-lookup | 7200 | review outcome_unknown
            """),
    RESEND_INSTEAD_OF_LOOKUP(
            "Unknown or NotFound",
            "Our request may have reached the provider, and we cannot look up the refund. The provider still remembers the idempotency key, so we resend.",
            "reschedule send",
            """
            resend replaces the missing lookup | send 0 unknown, lookup 60 unknown | unknown | no-lookup | 61 | reschedule send 1.0s
            each resend waits longer           | send 0 unknown, lookup 1 unknown, send 400 unknown, lookup 401 unknown | unknown | no-lookup | 402 | reschedule send 402.0s
            lookup needs a provider refund ID  | send 0 unknown, lookup 60 not_found | not_found | by-id | 61 | reschedule send 1.0s
            no lookup exists for this payment  | send 0 unknown, no-lookup 60 | unknown | usual | 61 | reschedule send 1.0s
            """),
    NO_LOOKUP_AND_NO_RESEND(
            "Unknown",
            "Our request may have reached the provider. We cannot look up this payment's refunds, and resending could pay twice.",
            "review outcome_unknown",
            """
            decided immediately | send 0 unknown, no-lookup 60 | unknown | no-guarantee | 61 | review outcome_unknown
            """),
    NOTHING_SENT(
            "NotFound",
            "None of our requests can have reached the provider, so sending is safe even if we cannot look up the refund.",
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
            "For a day (`unknown-for`), our workers have stalled every time before they could send the refund.",
            "review fix_and_resend",
            """
            limit reached                        | claim-send 0, lookup 60 not_found, claim-send 7200, lookup 7259 not_found | not_found | usual | 7260 | review fix_and_resend
            limit reached where no lookup exists | claim-send 0, claim-lookup 60, claim-send 61, claim-lookup 7200 | unknown | no-lookup | 7260 | review fix_and_resend
            """),
    NOT_FOUND_UNCONFIRMED(
            "NotFound",
            "Our request may have reached the provider, but a lookup found no refund. We repeat the lookup to be sure.",
            "reschedule reconcile",
            """
            lookup came before the visibility delay          | send 0 unknown, lookup 30 not_found | not_found | usual | 31 | reschedule reconcile 29.0s
            worker died, and the provider guarantees nothing | send 0 -, lookup 30 not_found | not_found | no-guarantee | 31 | reschedule reconcile 29.0s
            worker died, and its resend timed out            | send 0 -, lookup 15 not_found, send 16 unknown, lookup 77 not_found | not_found | usual | 78 | reschedule reconcile 300.0s
            exactly at the visibility delay                  | send 0 unknown, lookup 60 not_found, lookup 360 not_found | not_found | usual | 361 | reschedule reconcile 300.0s
            too few lookups                                  | send 0 unknown, lookup 60.000001 not_found | not_found | usual | 61 | reschedule reconcile 300.0s
            too few lookups over a long enough period        | send 0 unknown, lookup 61 not_found, lookup 361 not_found | not_found | three-lookups | 361 | reschedule reconcile 1.0s
            enough lookups over too short a period           | send 0 unknown, lookup 60.000001 not_found, lookup 360 not_found | not_found | usual | 361 | reschedule reconcile 1.0s
            count restarts after a resend                    | send 0 unknown, lookup 61 not_found, lookup 361 not_found, send 400 unknown, lookup 461 not_found | not_found | usual | 462 | reschedule reconcile 300.0s
            count restarts after a resend that never arrived | send 0 unknown, lookup 61 not_found, send 400 not_sent, lookup 461 not_found | not_found | usual | 462 | reschedule reconcile 300.0s
            """),
    NOT_FOUND_AFTER_CRASH(
            "NotFound",
            "The worker died or froze during the send, and a lookup found no refund. The provider still remembers the idempotency key, so we resend without more lookups.",
            "reschedule send",
            """
            first lookup after a crash | send 0 -, lookup 15 not_found | not_found | usual | 16 | reschedule send 1.0s
            second crash               | send 0 -, lookup 15 not_found, send 17 -, lookup 32 not_found | not_found | usual | 33 | reschedule send 33.0s
            """),
    NOT_FOUND_WITHOUT_LOOKUP(
            "NotFound",
            "Our request may have reached the provider, so resending could pay twice. The provider finds refunds only by its own refund ID, which we have not received.",
            "reschedule reconcile",
            """
            without a usable lookup | send 0 unknown, lookup 60 not_found | not_found | no-lookup-no-guarantee | 61 | reschedule reconcile 1.0s
            """),
    NOT_FOUND_RESEND(
            "NotFound",
            "Lookups confirm that the provider has no such refund, and the provider still remembers the idempotency key.",
            "reschedule send",
            """
            allowed, and the key is valid                    | send 0 unknown, lookup 60.000001 not_found, lookup 360.000001 not_found | not_found | usual | 361 | reschedule send 1.0s
            a microsecond before the key is too old          | send 0 unknown, lookup 60.000001 not_found, lookup 360.000001 not_found | not_found | usual | 82790.999999 | reschedule send 1.0s
            later resend waits as long as has already passed | send 0 unknown, send 400 unknown, lookup 461 not_found, lookup 761 not_found | not_found | usual | 762 | reschedule send 762.0s
            later resend waits at most an hour               | send 0 unknown, send 7199.999999 unknown, lookup 7260 not_found, lookup 7560 not_found | not_found | usual | 7561 | reschedule send 3600.0s
            """),
    NOT_FOUND_NO_GUARANTEE(
            "NotFound",
            "Lookups find no refund, but resending could pay twice because the provider may not remember the idempotency key.",
            "review outcome_unknown",
            """
            resend window has just ended              | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | usual | 82792 | review outcome_unknown
            resend window would end before the resend | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | usual | 82791 | review outcome_unknown
            provider guarantees nothing               | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | no-guarantee | 3601 | review outcome_unknown
            provider has no idempotency keys          | send 0 unknown, lookup 60.000001 not_found, lookup 3600 not_found | not_found | keyless | 3601 | review outcome_unknown
            """),
    NOT_FOUND_LAST_RESEND(
            "NotFound",
            "Lookups still find no refund, although we have been resending it for over a day (`unknown-for`).",
            "review outcome_unknown",
            """
            last resend came after the time limit | send 0 unknown, send 7200 unknown, lookup 7261 not_found, lookup 10800 not_found | not_found | usual | 10801 | review outcome_unknown
            """),
    REPORT_AGAINST_DECLINE(
            "Unknown",
            "The provider declined every request, but a webhook or settlement file says that the refund was paid. We keep looking up the refund for up to a day (`unknown-for`).",
            "reschedule reconcile",
            """
            wrong settlement line arrives days later | send 0 declined, lookup 900000 not_found, lookup 900300 not_found | unknown | usual | 900301 | reschedule reconcile 2.0s
            """),
    LAST_LOOKUP(
            "Any",
            "The refund would need review, but one of our requests got no response. We first wait until that request can no longer arrive (`max-in-flight`), and look up the refund once more.",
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
