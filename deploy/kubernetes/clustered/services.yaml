# Gives each pod a name, such as adn-0.adn. Scrape the metrics here: they matter most when a pod is not ready.
apiVersion: v1
kind: Service
metadata:
  name: adn
  labels: {app.kubernetes.io/name: adn}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: adn}
  ports:
    - {name: p2p, port: 4130}
    - {name: rest, port: 4180}
    - {name: cluster, port: 4133}
---
# The REST API, from pods whose answers are current.
apiVersion: v1
kind: Service
metadata:
  name: adn-rest
spec:
  selector: {app.kubernetes.io/name: adn}
  ports:
    - {name: rest, port: 4180}
---
# One address for each pod, because other validators connect to every machine.
# No pod is ready while the chain is stalled, and the chain continues only if peers can still connect. The policy Local
# keeps the peers' addresses, by which the node limits connections.
apiVersion: v1
kind: Service
metadata:
  name: adn-0-peers
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: adn-0}
  ports:
    - {name: p2p, port: 4130}
---
apiVersion: v1
kind: Service
metadata:
  name: adn-1-peers
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: adn-1}
  ports:
    - {name: p2p, port: 4130}
---
apiVersion: v1
kind: Service
metadata:
  name: adn-2-peers
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: adn-2}
  ports:
    - {name: p2p, port: 4130}
