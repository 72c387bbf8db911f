# A rolling update of parallel pods waits only for those that it has replaced, so it would stop one pod while another is down.
# This policy refuses that, and the controller tries again when all pods are available. It does not bind you: `kubectl delete pod` works.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: adn-update
spec:
  paramKind: {apiVersion: apps/v1, kind: StatefulSet}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [DELETE]}
    objectSelector:
      matchExpressions:
        - {key: app.kubernetes.io/name, operator: In, values: [adn, etcd]}
  matchConditions:
    - name: by-the-controller
      expression: request.userInfo.username in ['system:serviceaccount:kube-system:statefulset-controller', 'system:kube-controller-manager']
    - name: of-this-set
      expression: oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.uid == params.metadata.uid)
    - name: still-working
      expression: oldObject.status.?conditions.orValue([]).exists(one, one.type == 'Ready' && one.status == 'True')
    - name: not-scaled-away
      expression: int(oldObject.metadata.labels['apps.kubernetes.io/pod-index']) < params.spec.replicas
  validations:
    - expression: params.status.?availableReplicas.orValue(0) >= params.spec.replicas
      message: the update waits until every other pod is available
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: adn-update
spec:
  policyName: adn-update
  validationActions: [Deny]
  # The StatefulSets with this label in the pod's namespace, so one binding serves all validators.
  paramRef:
    selector:
      matchLabels: {adn-update: one-at-a-time}
    parameterNotFoundAction: Allow
