# Start Grafana with the variable PROMETHEUS_URL, such as http://localhost:9090.
apiVersion: 1
datasources:
  - name: Prometheus
    uid: adn-prometheus
    type: prometheus
    access: proxy
    url: $PROMETHEUS_URL
    jsonData:
      timeInterval: 5s # the scrape interval
