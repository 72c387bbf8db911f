# The public HTTP port of each node, including every machine of a clustered validator.
# Prometheus notices changes to this file without a restart.
- targets: ["127.0.0.1:4180"]
