# Alerts for operators. Each alert has a section with the same name in docs/how-to/runbook.md; a test compares them.
# Every instance reports the same counts of open refunds from the shared database, so the rules use max instead of sum.
groups:
  - name: refunds
    rules:
      - alert: RefundInstanceDown
        expr: up{job="refunds"} == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          runbook: docs/how-to/runbook.md#refundinstancedown

      - alert: RefundDatabaseDown
        expr: refund_database_up == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot reach its database, so it cannot accept or process refunds"
          runbook: docs/how-to/runbook.md#refunddatabasedown

      # While no refund is due, no other alert shows that sends are stopped.
      - alert: RefundRecoveryMode
        expr: max(refund_recovery_mode) == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "Recovery mode is on, and no refunds are sent: run 'refunds recovery status'"
          runbook: docs/how-to/runbook.md#refundrecoverymode

      # The database has its own alert.
      - alert: RefundInstanceUnhealthy
        expr: refund_health_down{component!="database"} == 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The health component {{ $labels.component }} of {{ $labels.instance }} is down"
          runbook: docs/how-to/runbook.md#refundinstanceunhealthy

      - alert: RefundCertificateExpiring
        expr: refund_temporal_certificate_expiring == 1
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "The Temporal client certificate of {{ $labels.instance }} is about to expire"
          runbook: docs/how-to/runbook.md#refundcertificateexpiring

      # The metric appears after two minutes without a send. The alert drops the cause label, so a new cause does not restart its timer.
      # A stuck batch has no provider.
      - alert: RefundsStalled
        expr: max by (provider) (refund_stall) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: >-
            {{ if $labels.provider }}Refunds at {{ $labels.provider }} are due, but none are being sent{{ else }}A batch is not making progress{{ end }}:
            {{ with printf "refund_stall{provider='%s'}" $labels.provider | query }}{{ . | first | label "cause" }}{{ end }}
          runbook: docs/how-to/runbook.md#refundsstalled

      # Detects a single stuck refund. During a backlog and for an hour after it, refunds may be up to a day old.
      # Raise the thresholds for a provider that takes days to complete a refund.
      - alert: RefundsTooOld
        expr: >
          (max by (provider) (refund_oldest_open_age_seconds) > 3600
            unless max by (provider) (max_over_time(refund_queue_wait_seconds[1h])) > 120)
          or max by (provider) (refund_oldest_open_age_seconds) > 86400
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A refund at {{ $labels.provider }} has been open for {{ $value | humanizeDuration }}"
          runbook: docs/how-to/runbook.md#refundstooold

      - alert: RefundProviderFailing
        expr: >
          max by (provider) (
            sum by (provider, kind) (rate(refund_provider_calls_seconds_count{outcome=~"unknown|not_sent|not_shown"}[5m]))
            / sum by (provider, kind) (rate(refund_provider_calls_seconds_count[5m]))
          ) > 0.5
          unless on (provider) refund_stall
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.provider }} get no usable response"
          runbook: docs/how-to/runbook.md#refundproviderfailing

      # Covers a pause while no refund is due. Otherwise RefundsStalled fires instead.
      - alert: RefundProviderPaused
        expr: max by (provider) (refund_provider_paused) == 1 unless on (provider) refund_stall
        for: 15m
        labels: {severity: page}
        annotations:
          summary: "Sending refunds to {{ $labels.provider }} is paused"
          runbook: docs/how-to/runbook.md#refundproviderpaused

      - alert: RefundBalanceLow
        expr: max by (provider, currency) (refund_balance_missing) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'Refunds are waiting for a top-up of at least {{ $value | printf "%.2f" }} {{ $labels.currency }} at {{ $labels.provider }}'
          runbook: docs/how-to/runbook.md#refundbalancelow

      # One alert for each kind, so that a refund that a dispute holds for weeks cannot hide one that has just failed.
      - alert: RefundReviewsWaiting
        expr: max by (kind) (refund_inbox_items) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} items of the kind {{ $labels.kind }} are waiting in the inbox"
          runbook: docs/how-to/runbook.md#refundreviewswaiting

      - alert: RefundApprovalsWaiting
        expr: max(refund_oldest_held_age_seconds{reason="approval"}) > 86400
        labels: {severity: ticket}
        annotations:
          summary: "A refund has been awaiting approval for {{ $value | humanizeDuration }}"
          runbook: docs/how-to/runbook.md#refundapprovalswaiting

      - alert: RefundHeldByDispute
        expr: max(refund_oldest_held_age_seconds{reason="disputed"}) > 30 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "A refund has been on hold for {{ $value | humanizeDuration }} because of a dispute"
          runbook: docs/how-to/runbook.md#refundheldbydispute

      - alert: RefundWaitsForSeller
        expr: max(refund_oldest_seller_wait_age_seconds) > 86400
        labels: {severity: ticket}
        annotations:
          summary: "A refund has waited {{ $value | humanizeDuration }} for a seller to add funds or reconnect their account"
          runbook: docs/how-to/runbook.md#refundwaitsforseller

      - alert: RefundSucceededAfterFailed
        expr: max(refund_review_open{reason="succeeded_after_failed"}) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} refunds were paid after we reported them as not paid"
          runbook: docs/how-to/runbook.md#refundsucceededafterfailed

      - alert: RefundPaidTwice
        expr: max(refund_review_open{reason="paid_twice"}) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} refunds were paid more than once"
          runbook: docs/how-to/runbook.md#refundpaidtwice

      - alert: RefundNotPaid
        expr: max(refund_review_open{reason="not_paid_after_all"}) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} refunds were reported as paid, but the customer may not have received the money"
          runbook: docs/how-to/runbook.md#refundnotpaid

      - alert: RefundRecordMismatch
        expr: max(refund_review_open{reason="recorded_refund_mismatch"}) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} refunds were paid with a different amount or provider refund ID than we reported to the caller"
          runbook: docs/how-to/runbook.md#refundrecordmismatch

      - alert: RefundEvidenceUnconfirmed
        expr: max(refund_review_open{reason=~"report_unconfirmed|payment_unread"}) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} provider reports about payments or refunds could not be confirmed by a lookup"
          runbook: docs/how-to/runbook.md#refundevidenceunconfirmed

      # The delay gives a second operator time to approve a new manual payout.
      - alert: RefundTransferUnapproved
        expr: max(refund_review_open{reason="transfer_unapproved"}) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} manual payouts are recorded, but still need a second approval"
          runbook: docs/how-to/runbook.md#refundtransferunapproved

      - alert: RefundsReturned
        expr: sum(increase(refund_returned_total[1h])) > 0
        labels: {severity: ticket}
        annotations:
          summary: "A bank has returned one or more refunds"
          runbook: docs/how-to/runbook.md#refundsreturned

      - alert: RefundExcess
        expr: max(refund_review_open{reason="exceeds_captured"}) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} payments were refunded for more than their captured amount"
          runbook: docs/how-to/runbook.md#refundexcess

      # Fires only on an increase, because some events are always unmatched if other systems use the same provider account.
      - alert: RefundOrphans
        expr: max(refund_orphans_open) > max(refund_orphans_open offset 1h)
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "New provider events do not match any of our payments"
          runbook: docs/how-to/runbook.md#refundorphans

      # The hour leaves time for a corrected file, or for an operator to handle the lines.
      - alert: RefundBatchLinesUnpaid
        expr: max(refund_batch_lines_unpaid) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} batch lines were not refunded and still need attention"
          runbook: docs/how-to/runbook.md#refundbatchlinesunpaid

      # A few after each crash are expected.
      - alert: RefundWorkerStale
        expr: sum by (instance) (increase(refund_stale_attempts_blocked_total[15m])) > 20
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} keeps losing its claims on refunds before it finishes its work"
          runbook: docs/how-to/runbook.md#refundworkerstale

      - alert: RefundEventsDead
        expr: max(refund_events_dead) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} events could not be delivered to a caller within three days"
          runbook: docs/how-to/runbook.md#refundeventsdead

      - alert: RefundDailyLimitReached
        expr: sum(increase(refund_requests_total{result="daily_limit_exceeded"}[15m])) > 0
        labels: {severity: page}
        annotations:
          summary: "A caller's refund requests exceed its daily limit"
          runbook: docs/how-to/runbook.md#refunddailylimitreached

      - alert: RefundRequestsUnsigned
        expr: sum(increase(refund_requests_total{result=~"signature_missing|signature_invalid"}[15m])) > 0
        labels: {severity: page}
        annotations:
          summary: "Refund workflows were started with a missing or invalid signature"
          runbook: docs/how-to/runbook.md#refundrequestsunsigned

      - alert: RefundRequestAltered
        expr: sum(increase(refund_calls_rejected_total{why="request_invalid"}[1h])) > 0
        labels: {severity: page}
        annotations:
          summary: "A stored provider request does not match its refund, or a provider request cannot be built"
          runbook: docs/how-to/runbook.md#refundrequestaltered
