apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: day2
labels:
  - pairs:
      app.kubernetes.io/part-of: day2
    includeSelectors: false
resources:
  - namespace.yaml
  - api.yaml
  - sessions.yaml
  - orders.yaml
  - entry.yaml
  - network-policies.yaml
images:
  - name: api
    newName: registry.example.com/api
    newTag: 1.0.0
secretGenerator:
  - name: passwords
    envs:
      - secrets.env
