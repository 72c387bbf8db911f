# A validator with three machines, each with a built-in signer. It needs etcd.yaml, which is applied first. See docs/tasks/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - statefulset.yaml
  - services.yaml
  - disruption-budget.yaml
  - update-policy.yaml
  - network-policy.yaml
images:
  # Add newName with the place in your registry to which you have copied the image.
  - name: adn
    newTag: 0.5.0
