# The validator's home, with the record of what it has signed. Create it by hand, once.
#
# It is not a volumeClaimTemplate, and not part of the kustomization. Either would replace a lost volume with an empty
# one, on which the validator could sign twice. A template would also give a second replica a home of its own.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: adn-home
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: {storage: 100Gi}
