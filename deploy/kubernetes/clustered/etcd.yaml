# Three etcd members for the signers of a clustered validator. Apply this before the validator; see docs/tasks/kubernetes.md.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
  labels: {adn-update: one-at-a-time}
spec:
  replicas: 3
  serviceName: etcd
  podManagementPolicy: Parallel
  # Longer than the probe needs to notice a member that fails soon after its start.
  minReadySeconds: 20
  selector:
    matchLabels: {app.kubernetes.io/name: etcd}
  template:
    metadata:
      labels: {app.kubernetes.io/name: etcd}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: etcd}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: etcd
          image: quay.io/coreos/etcd:v3.5.21
          command: [etcd]
          args: [--config-file, etcd.yml]
          workingDir: /var/lib/etcd
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: ETCDCTL_ENDPOINTS, value: "https://$(POD_NAME).etcd:2379"}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
          # A read like a signer's. It fails on a learner, and on a member that is cut off, lags behind or has a hung disk.
          readinessProbe:
            exec:
              command: [etcdctl, --cacert=ca.pem, --cert=member.pem, --key=member.key, --command-timeout=2s, get, ready]
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          # With 100 validators, a member takes up to 400 MiB. The rest is for the probe and for a member that catches up.
          resources:
            requests: {cpu: 200m, memory: 768Mi}
            limits: {memory: 768Mi}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/etcd}
            - {name: members, mountPath: /var/lib/etcd/etcd.yml, subPathExpr: $(POD_NAME)-etcd.yml, readOnly: true}
            - {name: members, mountPath: /var/lib/etcd/ca.pem, subPathExpr: $(POD_NAME)-ca.pem, readOnly: true}
            - {name: members, mountPath: /var/lib/etcd/member.pem, subPathExpr: $(POD_NAME)-member.pem, readOnly: true}
            - {name: members, mountPath: /var/lib/etcd/member.key, subPathExpr: $(POD_NAME)-member.key, readOnly: true}
      volumes:
        - name: members
          secret: {secretName: etcd-members, defaultMode: 0400}
  # Never restore these volumes from a snapshot.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOncePod]
        resources:
          requests: {storage: 8Gi}
---
# Gives each member a name, such as etcd-0.etcd.
apiVersion: v1
kind: Service
metadata:
  name: etcd
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: etcd}
  ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: etcd
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: etcd}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: etcd}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: client}]
      from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: adn}
    - ports: [{port: peer}]
      from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: etcd}
