# Prepares an empty volume for the validator. Set the image and the node's URL, and follow
# "The volume is lost" in docs/tasks/kubernetes.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: recover
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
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
          image: adn:0.5.0
          args: [signer, recover, --home, /var/lib/adn, --node, "http://peer.example:4180", --yes]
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
