# Alerts for operators. Each alert has a section of its name in docs/how-to/runbook.md; a test compares them.
# Every instance reports the same counts of open refunds from the shared database, hence max and not sum.
groups:
  - name: refunds
    rules:
      - alert: RefundInstanceDown
        expr: up{job="refunds"} == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          runbook: docs/how-to/runbook.md#refundinstancedown

      - alert: RefundDatabaseDown
        expr: refund_database_up == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not reach its database: it accepts and moves no refund"
          runbook: docs/how-to/runbook.md#refunddatabasedown

      # While no refund is due, no other alert shows that sends are stopped.
      - alert: RefundRecoveryMode
        expr: max(refund_recovery_mode) == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "Recovery mode is on, and no refunds are sent: run 'refunds recovery status'"
          runbook: docs/how-to/runbook.md#refundrecoverymode

      # The database has an alert of its own.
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
          summary: "The client certificate of {{ $labels.instance }} for Temporal is about to expire"
          runbook: docs/how-to/runbook.md#refundcertificateexpiring

      # The metric appears after two minutes without a send. The cause is no label, so a change of cause does not restart the wait.
      # A stuck batch has no provider.
      - alert: RefundsStalled
        expr: max by (provider) (refund_stall) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: >-
            {{ if $labels.provider }}Refunds at {{ $labels.provider }} are due, and none is being sent{{ else }}A batch makes no progress{{ end }}:
            {{ with printf "refund_stall{provider='%s'}" $labels.provider | query }}{{ . | first | label "cause" }}{{ end }}
          runbook: docs/how-to/runbook.md#refundsstalled

      # Finds a single refund that is left behind. During a backlog and for an hour after it, refunds may be up to a day old.
      # A provider that takes days to refund needs longer times of its own.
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
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.provider }} have no answer"
          runbook: docs/how-to/runbook.md#refundproviderfailing

      # A pause while no refund is due.
      - alert: RefundProviderPaused
        expr: max by (provider) (refund_provider_paused) == 1 unless on (provider) refund_stall
        for: 15m
        labels: {severity: page}
        annotations:
          summary: "Nothing is sent to {{ $labels.provider }}"
          runbook: docs/how-to/runbook.md#refundproviderpaused

      - alert: RefundBalanceLow
        expr: max by (provider, currency) (refund_balance_missing) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'Refunds wait for a top-up of at least {{ $value | printf "%.2f" }} {{ $labels.currency }} at {{ $labels.provider }}'
          runbook: docs/how-to/runbook.md#refundbalancelow

      - alert: RefundReviewsWaiting
        expr: sum(max by (reason) (refund_review_open{reason!="insufficient_balance"})) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} reviews, cases and proposals wait for a person"
          runbook: docs/how-to/runbook.md#refundreviewswaiting

      - alert: RefundApprovalsWaiting
        expr: max(refund_oldest_held_age_seconds{reason="approval"}) > 86400
        labels: {severity: ticket}
        annotations:
          summary: "A refund has waited for its approval for {{ $value | humanizeDuration }}"
          runbook: docs/how-to/runbook.md#refundapprovalswaiting

      - alert: RefundHeldByDispute
        expr: max(refund_oldest_held_age_seconds{reason="disputed"}) > 30 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "A dispute has held a refund for {{ $value | humanizeDuration }}"
          runbook: docs/how-to/runbook.md#refundheldbydispute

      - alert: RefundWaitsForSeller
        expr: max(refund_oldest_seller_wait_age_seconds) > 86400
        labels: {severity: ticket}
        annotations:
          summary: "A refund has waited for its seller for {{ $value | humanizeDuration }}"
          runbook: docs/how-to/runbook.md#refundwaitsforseller

      - alert: RefundSucceededAfterFailed
        expr: max(refund_review_open{reason="succeeded_after_failed"}) > 0
        labels: {severity: ticket}
        annotations:
          summary: "The money of {{ $value }} refunds moved although they are booked as failed"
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
          summary: "{{ $value }} refunds were reported as paid, but the money that paid them no longer counts"
          runbook: docs/how-to/runbook.md#refundnotpaid

      - alert: RefundRecordMismatch
        expr: max(refund_review_open{reason="recorded_refund_mismatch"}) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} refunds were paid otherwise than their callers were told"
          runbook: docs/how-to/runbook.md#refundrecordmismatch

      - alert: RefundEvidenceUnconfirmed
        expr: max(refund_review_open{reason=~"report_unconfirmed|payment_unread"}) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} reports of money were neither confirmed nor refuted by a lookup"
          runbook: docs/how-to/runbook.md#refundevidenceunconfirmed

      # Every transfer waits for its approval for a while.
      - alert: RefundTransferUnapproved
        expr: max(refund_review_open{reason="transfer_unapproved"}) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} transfers count, and no second operator has confirmed them"
          runbook: docs/how-to/runbook.md#refundtransferunapproved

      - alert: RefundsReturned
        expr: sum(increase(refund_returned_total[1h])) > 0
        labels: {severity: ticket}
        annotations:
          summary: "The money of refunds came back"
          runbook: docs/how-to/runbook.md#refundsreturned

      - alert: RefundExcess
        expr: max(refund_review_open{reason="exceeds_captured"}) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} payments have given back more than was captured"
          runbook: docs/how-to/runbook.md#refundexcess

      # Only new ones: where others refund through the same account, there are always some.
      - alert: RefundOrphans
        expr: max(refund_orphans_open) > max(refund_orphans_open offset 1h)
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "A provider tells of refunds that are none of ours"
          runbook: docs/how-to/runbook.md#refundorphans

      # The hour leaves time for a corrected file, or for the person who watches the batch.
      - alert: RefundBatchLinesUnpaid
        expr: max(refund_batch_lines_unpaid) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "Batches have left {{ $value }} lines unpaid, and nobody has dealt with them"
          runbook: docs/how-to/runbook.md#refundbatchlinesunpaid

      # A few after each crash are expected.
      - alert: RefundWorkerStale
        expr: sum by (instance) (increase(refund_stale_attempts_blocked_total[15m])) > 20
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} keeps coming too late for its own claims"
          runbook: docs/how-to/runbook.md#refundworkerstale

      - alert: RefundEventsDead
        expr: max(refund_events_dead) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} events did not reach their receiver in three days"
          runbook: docs/how-to/runbook.md#refundeventsdead

      - alert: RefundDailyLimitReached
        expr: sum(increase(refund_requests_total{answer="daily_limit_exceeded"}[15m])) > 0
        labels: {severity: page}
        annotations:
          summary: "A caller asks for more than its daily limit"
          runbook: docs/how-to/runbook.md#refunddailylimitreached

      - alert: RefundRequestsUnsigned
        expr: sum(increase(refund_requests_total{answer=~"signature_missing|signature_invalid"}[15m])) > 0
        labels: {severity: page}
        annotations:
          summary: "Refunds are asked for through Temporal without their caller's signature"
          runbook: docs/how-to/runbook.md#refundrequestsunsigned

      - alert: RefundRequestAltered
        expr: sum(increase(refund_calls_rejected_total{why="request_invalid"}[1h])) > 0
        labels: {severity: page}
        annotations:
          summary: "A stored request differs from its refund, or a request cannot be built"
          runbook: docs/how-to/runbook.md#refundrequestaltered
