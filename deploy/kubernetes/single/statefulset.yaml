apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: adn
spec:
  # Never more than one. For several machines, use ../clustered.
  replicas: 1
  serviceName: adn
  # With the default policy, a pod that is not ready would never be replaced by a corrected one.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: adn}
  template:
    metadata:
      labels: {app.kubernetes.io/name: adn}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 90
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
            - {name: ADN_P2P_HOST, value: 0.0.0.0}
            - {name: ADN_REST_HOST, value: 0.0.0.0}
            - {name: ADN_JAVA_OPTS, value: -Xmx768m}
          ports:
            - {name: p2p, containerPort: 4130}
            - {name: rest, containerPort: 4180}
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
            - {name: config, mountPath: /var/lib/adn/config, readOnly: true}
            - {name: keys, mountPath: /var/lib/adn/keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: home
          persistentVolumeClaim: {claimName: adn-home}
        - name: config
          configMap: {name: adn-config}
        - name: keys
          secret: {secretName: adn-keys, defaultMode: 0400}
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
