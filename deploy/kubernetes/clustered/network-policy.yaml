# Limits who may connect to the validator. Outgoing connections stay open, because peers may listen anywhere.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: adn
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: adn}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: p2p}]
    # The REST API and the metrics: from this namespace, and from those with the label adn-client=true.
    - ports: [{port: rest}]
      from:
        - podSelector: {}
        - namespaceSelector:
            matchLabels: {adn-client: "true"}
    - ports: [{port: cluster}]
      from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: adn}
