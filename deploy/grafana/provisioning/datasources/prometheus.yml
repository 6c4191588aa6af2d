apiVersion: 1
datasources:
  - name: Prometheus
    # The dashboard refers to the data source by this ID.
    uid: prometheus
    type: prometheus
    url: http://prometheus:9090
    isDefault: true
    jsonData:
      timeInterval: 7s
