# One namespace for each validator. See docs/tasks/kubernetes.md.
apiVersion: v1
kind: Namespace
metadata:
  name: adn
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
