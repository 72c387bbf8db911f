# The pods find each other by listing the pods of their namespace. They may do nothing else.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: adn
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: adn-discovery
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: adn-discovery
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: adn-discovery}
subjects:
  - {kind: ServiceAccount, name: adn}
