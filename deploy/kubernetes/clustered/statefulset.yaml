apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: adn
spec:
  # The ConfigMap and the Secret have files for exactly these pods.
  replicas: 3
  serviceName: adn
  # The pods form their cluster together, so none may wait until another is ready.
  podManagementPolicy: Parallel
  # A pod is ready when it has the newest blocks. It needs a little longer to warm up for signing.
  minReadySeconds: 20
  selector:
    matchLabels: {app.kubernetes.io/name: adn}
  template:
    metadata:
      labels: {app.kubernetes.io/name: adn}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 90
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: adn}
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Otherwise each start would walk the whole volume and make every file writable for the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: adn
          image: adn
          args: [start, --home, /var/lib/adn]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: ADN_KEYS_NODE_KEY_FILE, value: keys/$(POD_NAME).key}
            - {name: ADN_P2P_HOST, value: 0.0.0.0}
            - {name: ADN_REST_HOST, value: 0.0.0.0}
            - {name: ADN_JAVA_OPTS, value: -Xmx768m}
          ports:
            - {name: p2p, containerPort: 4130}
            - {name: rest, containerPort: 4180}
            - {name: cluster, containerPort: 4133}
          # The port opens after the node has checked its files, which may take minutes.
          startupProbe:
            httpGet: {path: /livez, port: rest}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 360
          # Never use /readyz here. It fails on every node of a stalled chain, and restarts would prolong the stall.
          livenessProbe:
            httpGet: {path: /livez, port: rest}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: rest}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          # There is no CPU limit, because a throttled validator votes late.
          resources:
            requests: {cpu: "1", memory: 1536Mi}
            limits: {memory: 1536Mi}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: home, mountPath: /var/lib/adn}
            - {name: config, mountPath: /var/lib/adn/config/adn.conf, subPathExpr: $(POD_NAME).conf, readOnly: true}
            - {name: config, mountPath: /var/lib/adn/config/pins.json, subPath: pins.json, readOnly: true}
            - {name: keys, mountPath: /var/lib/adn/keys, readOnly: true}
            # Without this line, signer/ would be created as a mere parent of the next two, and belong to root.
            - {name: home, mountPath: /var/lib/adn/signer, subPath: signer}
            - {name: config, mountPath: /var/lib/adn/signer/signer.conf, subPathExpr: $(POD_NAME)-signer.conf, readOnly: true}
            - {name: signer-keys, mountPath: /var/lib/adn/signer/keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: adn-config}
        - name: keys
          secret: {secretName: adn-keys, defaultMode: 0400}
        - name: signer-keys
          projected:
            defaultMode: 0400
            sources:
              - secret: {name: adn-signer-keys}
              - secret:
                  name: etcd-client
                  items:
                    - {key: endpoints, path: etcd/endpoints}
                    - {key: ca.pem, path: etcd/ca.pem}
                    - {key: client.pem, path: etcd/client.pem}
                    - {key: client.key, path: etcd/client.key}
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
  # An empty volume is safe here, because etcd has the record of what the validator has signed.
  volumeClaimTemplates:
    - metadata:
        name: home
      spec:
        accessModes: [ReadWriteOncePod]
        resources:
          requests: {storage: 100Gi}
