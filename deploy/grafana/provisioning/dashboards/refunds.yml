apiVersion: 1
providers:
  - name: refunds
    type: file
    options:
      path: /var/lib/grafana/dashboards
