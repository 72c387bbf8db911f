apiVersion: 1
providers:
  - name: adn
    folder: adn
    type: file
    options:
      path: /etc/grafana/dashboards/adn
