apiVersion: 1
datasources:
  - name: Prometheus
    # The dashboard names its source by this.
    uid: prometheus
    type: prometheus
    url: http://prometheus:9090
    isDefault: true
    jsonData:
      timeInterval: 7s
