# Prometheus for adn nodes; see docs/monitoring/monitoring.md. List the nodes in targets.yml.
global:
  # With these intervals, an alert fires within a minute of its cause. The rules need at most 15s.
  scrape_interval: 5s
  evaluation_interval: 5s
  # external_labels:
  #   # The address at which you publish adn's documents. It precedes the runbook link of each alert.
  #   adn_url: https://wiki.example/adn/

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
