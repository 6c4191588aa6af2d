# Scrapes the application's metrics (docs/reference/metrics.md).
global:
  # About half of the 15 seconds between the application's updates of its gauges.
  scrape_interval: 7s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: refunds
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: ["application:8081"]

# Prometheus only raises alerts. To have them delivered, run an Alertmanager and add it here:
# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: ["127.0.0.1:9093"]
