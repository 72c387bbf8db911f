apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: adn
  labels: {adn-update: one-at-a-time}
spec:
  # The Secret has files for exactly these pods.
  replicas: 3
  serviceName: adn
  # The pods form their cluster together, so none may wait until another is ready.
  podManagementPolicy: Parallel
  # Lets a machine warm up, and the probe notice one that fails soon after its start.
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
          # With ?cluster, a machine that only follows the chains does not pass for one that signs.
          readinessProbe:
            httpGet: {path: "/readyz?cluster", port: rest}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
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
            # The script `upload` names these files. It refuses a home with a file that has no line here.
            - {name: files, mountPath: /var/lib/adn/config/adn.conf, subPathExpr: $(POD_NAME)_config_adn.conf, readOnly: true}
            - {name: files, mountPath: /var/lib/adn/config/pins.json, subPathExpr: $(POD_NAME)_config_pins.json, readOnly: true}
            - {name: files, mountPath: /var/lib/adn/keys/node.key, subPathExpr: $(POD_NAME)_keys_node.key, readOnly: true}
            - {name: files, mountPath: /var/lib/adn/keys/passphrase, subPathExpr: $(POD_NAME)_keys_passphrase, readOnly: true}
            - {name: files, mountPath: /var/lib/adn/keys/validator.pub, subPathExpr: $(POD_NAME)_keys_validator.pub, readOnly: true}
            # The signer writes its floor here. Without this line, signer/ would be a mere parent of the next two, and belong to root.
            - {name: home, mountPath: /var/lib/adn/signer, subPath: signer}
            - {name: files, mountPath: /var/lib/adn/signer/signer.conf, subPathExpr: $(POD_NAME)_signer_signer.conf, readOnly: true}
            # All signers have the same keys. They are mounted as a folder, because a rotation adds a file.
            - {name: files, mountPath: /var/lib/adn/signer/keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: files
          projected:
            defaultMode: 0400
            sources:
              - secret: {name: adn-machines}
              - secret:
                  name: adn-machines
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
