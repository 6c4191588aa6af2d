# Every alert fires when it should, and none on a healthy day with some noise. Needs Prometheus' own tool:
#   promtool test rules src/test/resources/prometheus/alerts-test.yml
rule_files: [../../../../deploy/prometheus/alerts.yml]
evaluation_interval: 15s
tests:
  # Everything is wrong; two instances show the same reviews, which are counted once.
  - interval: 15s
    input_series:
      - {series: 'up{job="refunds",instance="a"}', values: '0x600'}
      - {series: 'refund_database_up{instance="a"}', values: '0x600'}
      - {series: 'refund_recovery_mode{instance="a"}', values: '1x600'}
      - {series: 'refund_stall{instance="a",provider="stripe",cause="unknown"}', values: '1x600'}
      - {series: 'refund_oldest_open_age_seconds{instance="a",provider="ledger"}', values: '4000x600'}
      - {series: 'refund_provider_calls_seconds_count{instance="a",provider="ledger",kind="send",outcome="unknown"}', values: '0+10x600'}
      - {series: 'refund_provider_calls_seconds_count{instance="a",provider="ledger",kind="send",outcome="succeeded"}', values: '0+5x600'}
      - {series: 'refund_provider_calls_seconds_count{instance="a",provider="ledger",kind="read_payment",outcome="shown"}', values: '0+15x600'}
      - {series: 'refund_provider_paused{instance="a",provider="ledger"}', values: '1x600'}
      - {series: 'refund_review_open{instance="a",reason="outcome_unknown"}', values: '2x600'}
      - {series: 'refund_review_open{instance="b",reason="outcome_unknown"}', values: '2x600'}
      - {series: 'refund_inbox_items{instance="a",kind="outcome_unknown"}', values: '2x600'}
      - {series: 'refund_review_open{instance="a",reason="succeeded_after_failed"}', values: '1x600'}
      - {series: 'refund_review_open{instance="a",reason="report_unconfirmed"}', values: '0x560 1x40'}
      - {series: 'refund_review_open{instance="a",reason="not_paid_after_all"}', values: '0x560 1x40'}
      - {series: 'refund_review_open{instance="a",reason="recorded_refund_mismatch"}', values: '0x560 1x40'}
      - {series: 'refund_review_open{instance="a",reason="exceeds_captured"}', values: '0x560 1x40'}
      - {series: 'refund_review_open{instance="a",reason="transfer_unapproved"}', values: '1x600'}
      - {series: 'refund_review_open{instance="a",reason="paid_twice"}', values: '0x400 1x200'}
      - {series: 'refund_returned_total{instance="a"}', values: '0x560 1x40'}
      - {series: 'refund_orphans_open{instance="a"}', values: '5x500 6x100'}
      - {series: 'refund_batch_lines_unpaid{instance="a"}', values: '260x600'}
      - {series: 'refund_requests_total{instance="a",result="daily_limit_exceeded"}', values: '0x560 1x40'}
      - {series: 'refund_requests_total{instance="a",result="signature_missing"}', values: '0x560 1x40'}
      - {series: 'refund_calls_rejected_total{instance="a",why="request_invalid"}', values: '0x560 1x40'}
      - {series: 'refund_events_dead{instance="a"}', values: '1x600'}
      - {series: 'refund_health_down{instance="a",component="settings"}', values: '1x600'}
      - {series: 'refund_temporal_certificate_expiring{instance="a"}', values: '1x600'}
      - {series: 'refund_balance_missing{instance="a",provider="adyen",currency="EUR"}', values: '225x600'}
      - {series: 'refund_stale_attempts_blocked_total{instance="a",cause="write"}', values: '0+1x600'}
    promql_expr_test:
      - {expr: 'count(count by (alertname) (ALERTS{alertstate="firing"}))', eval_time: 145m, exp_samples: [{labels: '{}', value: 26}]}
      - {expr: 'sum(max by (reason) (refund_review_open))', eval_time: 145m, exp_samples: [{labels: '{}', value: 9}]}

  # Sends stop at minute 0, and the metric appears 2:15 later. The cause changes meanwhile. One alert fires, and not three.
  - interval: 15s
    input_series:
      - {series: 'refund_stall{instance="a",provider="stripe",cause="provider_unreachable"}', values: '_x9 1x2 stale'}
      - {series: 'refund_stall{instance="a",provider="stripe",cause="paused"}', values: '_x12 1x300'}
      - {series: 'refund_provider_paused{instance="a",provider="stripe"}', values: '0x11 1x300'}
      - {series: 'refund_oldest_open_age_seconds{instance="a",provider="stripe"}', values: '0+15x312'}
      - {series: 'refund_queue_wait_seconds{instance="a",provider="stripe"}', values: '0+15x312'}
    alert_rule_test:
      - eval_time: 3m15s
        alertname: RefundsStalled
        exp_alerts:
          - exp_labels: {provider: stripe, severity: page}
            exp_annotations:
              summary: "Refunds at stripe are due, but none are being sent: paused"
              runbook: docs/how-to/runbook.md#refundsstalled
    promql_expr_test:
      - {expr: 'count(ALERTS)', eval_time: 75m, exp_samples: [{labels: '{}', value: 1}]}

  # A stuck batch has no provider.
  - interval: 15s
    input_series:
      - {series: 'refund_stall{instance="a",cause="batch_stuck"}', values: '1x20'}
    alert_rule_test:
      - eval_time: 2m
        alertname: RefundsStalled
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: "A batch is not making progress: batch_stuck"
              runbook: docs/how-to/runbook.md#refundsstalled

  # A backlog moves at the provider's limit for two hours, and its last refunds stay pending for a quarter of an hour.
  # One of them is then left behind.
  - interval: 15s
    input_series:
      - {series: 'refund_oldest_open_age_seconds{instance="a",provider="stripe"}', values: '0+15x800'}
      - {series: 'refund_queue_wait_seconds{instance="a",provider="stripe"}', values: '0+15x480 stale'}
    promql_expr_test:
      - {expr: 'count(count_over_time(ALERTS[135m]))', eval_time: 135m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="RefundsTooOld",alertstate="firing"})', eval_time: 190m, exp_samples: [{labels: '{}', value: 1}]}

  # A seller has disconnected, and its refund's wait reaches a day.
  - interval: 1m
    input_series:
      - {series: 'refund_oldest_seller_wait_age_seconds{instance="a"}', values: '86000+60x20'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="RefundWaitsForSeller"})', eval_time: 5m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="RefundWaitsForSeller",severity="ticket"})', eval_time: 15m, exp_samples: [{labels: '{}', value: 1}]}

  # A dispute holds a refund all the time. A refund that fails at minute 90 still gets its own alert an hour later.
  - interval: 1m
    input_series:
      - {series: 'refund_inbox_items{instance="a",kind="held_disputed"}', values: '1x200'}
      - {series: 'refund_inbox_items{instance="a",kind="unpaid"}', values: '0x89 1x110'}
      - {series: 'refund_inbox_items{instance="b",kind="unpaid"}', values: '0x89 1x110'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertstate="firing",kind="unpaid"})', eval_time: 140m, exp_samples: []}
      - {expr: 'count(ALERTS{alertstate="firing",kind="unpaid"})', eval_time: 155m, exp_samples: [{labels: '{}', value: 1}]}

  # Recovery mode is on while no refund waits.
  - interval: 15s
    input_series:
      - {series: 'refund_recovery_mode{instance="a"}', values: '1x100'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 30s, exp_samples: []}
      - {expr: 'count(ALERTS{alertstate="firing",severity="page"})', eval_time: 2m, exp_samples: [{labels: '{}', value: 1}]}

  # A worker died, some money came back yesterday, a case was closed and a transfer was approved.
  - interval: 15s
    input_series:
      - {series: 'up{job="refunds",instance="a"}', values: '1x600'}
      - {series: 'refund_database_up{instance="a"}', values: '1x600'}
      - {series: 'refund_oldest_open_age_seconds{instance="a",provider="ledger"}', values: '40x600'}
      - {series: 'refund_provider_calls_seconds_count{instance="a",provider="ledger",kind="send",outcome="unknown"}', values: '0+1x600'}
      - {series: 'refund_provider_calls_seconds_count{instance="a",provider="ledger",kind="send",outcome="succeeded"}', values: '0+5x600'}
      - {series: 'refund_provider_paused{instance="a",provider="ledger"}', values: '0x600'}
      - {series: 'refund_review_open{instance="a",reason="outcome_unknown"}', values: '0x600'}
      - {series: 'refund_review_open{instance="a",reason="succeeded_after_failed"}', values: '0x600'}
      - {series: 'refund_review_open{instance="a",reason="paid_twice"}', values: '1x100 0x500'}
      - {series: 'refund_review_open{instance="a",reason="transfer_unapproved"}', values: '0x300 1x100 0x200'}
      - {series: 'refund_returned_total{instance="a"}', values: '3x600'}
      - {series: 'refund_orphans_open{instance="a"}', values: '5x600'}
      - {series: 'refund_batch_lines_unpaid{instance="a"}', values: '260x100 0x500'}
      - {series: 'refund_events_dead{instance="a"}', values: '0x600'}
      - {series: 'refund_stale_attempts_blocked_total{instance="a",cause="write"}', values: '0x300 3x300'}
    promql_expr_test:
      - {expr: 'count(ALERTS)', eval_time: 145m, exp_samples: []}
