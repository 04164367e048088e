apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../base]
namespace: prod
namePrefix: prod-
nameSuffix: -v2
commonLabels: {env: prod}
labels:
- pairs: {team: shop}
  includeTemplates: true
- pairs: {x: "y"}
commonAnnotations: {owner: me}
images:
- name: nginx
  newTag: "1.27"
replicas:
- name: web
  count: 3
configMapGenerator:
- name: settings
  behavior: merge
  literals: [COLOR=red]
patches:
- path: memory.yaml
- target: {kind: Service}
  patch: |-
    - op: replace
      path: /spec/ports/0/port
      value: 8080
- target: {kind: Deployment, name: web}
  patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: any}
    spec: {template: {spec: {terminationGracePeriodSeconds: 5}}}
