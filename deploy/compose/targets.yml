# The nodes that Prometheus scrapes.
- targets: ["v1:4180", "v2:4180", "v3:4180", "v4:4180"]
