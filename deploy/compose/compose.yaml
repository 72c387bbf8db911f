# A devnet of four validators on one machine, with Prometheus and Grafana. Run ./create-network first.
# See docs/tasks/compose.md.
name: adn

x-validator: &validator
  image: ${IMAGE:-adn:0.4.0}
  command: [start, --home, /var/lib/adn]
  read_only: true
  tmpfs: ["/tmp:mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Docker cannot exempt exit code 10, a safety stop, from restarts, so it gives up after a few.
  restart: on-failure:3
  stop_grace_period: 90s

services:
  v1:
    <<: *validator
    volumes: ["v1:/var/lib/adn"]
    ports: ["127.0.0.1:4180:4180"]
  v2:
    <<: *validator
    volumes: ["v2:/var/lib/adn"]
  v3:
    <<: *validator
    volumes: ["v3:/var/lib/adn"]
  v4:
    <<: *validator
    volumes: ["v4:/var/lib/adn"]

  prometheus:
    image: prom/prometheus:v3.5.0
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus]
    volumes:
      - ../prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../prometheus/adn.rules.yml:/etc/prometheus/adn.rules.yml:ro
      - ./targets.yml:/etc/prometheus/targets.yml:ro
      - prometheus:/prometheus
    ports: ["127.0.0.1:9090:9090"]

  grafana:
    image: grafana/grafana:12.1.1
    environment:
      PROMETHEUS_URL: http://prometheus:9090
      # Anybody on this machine may look, without a password.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    volumes:
      - ../grafana/provisioning:/etc/grafana/provisioning:ro
      - ../grafana/dashboards:/etc/grafana/dashboards/adn:ro
    ports: ["127.0.0.1:3000:3000"]

volumes:
  v1:
  v2:
  v3:
  v4:
  prometheus:
