apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: StatefulSet}
  patch: |-
    kind: StatefulSet
    apiVersion: apps/v1
    metadata: {name: x}
    spec:
      replicas: 2
      template: {spec: {containers: [{name: sidecar, image: busybox}, {name: c, env: [{name: A, value: b}]}]}}
