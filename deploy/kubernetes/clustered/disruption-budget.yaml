apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: adn
spec:
  maxUnavailable: 1
  # No pod is ready while the chain is stalled. That must not block every drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: adn}
