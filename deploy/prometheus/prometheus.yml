# Prometheus for adn nodes; see docs/monitoring/monitoring.md. List the nodes in targets.yml.
global:
  # With these intervals, an alert fires within a minute of its cause. The rules need at most 15s.
  scrape_interval: 5s
  evaluation_interval: 5s
  # external_labels:
  #   # Alerts link to a runbook at the address that Prometheus scrapes. If your browser cannot reach that, name another node.
  #   adn_url: https://node.example/console/

rule_files:
  - adn.rules.yml

# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: ["localhost:9093"]

scrape_configs:
  - job_name: adn # the rules and the dashboards select this name
    file_sd_configs:
      - files: [targets.yml]
