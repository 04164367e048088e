resources: [../many-kinds]
components: [../comp]
nameSuffix: -b
namespace: shop
labels:
- includeSelectors: true
  pairs: {tier: data}
images:
- {name: postgres, newName: my/postgres, newTag: "17"}
- {name: "reg.io:5000/busybox", digest: sha256:def}
configMapGenerator:
- {name: two, behavior: replace, literals: [z=1]}
patches:
- target: {kind: StatefulSet|CronJob, labelSelector: "tier!=x"}
  patch: |-
    - {op: add, path: /metadata/annotations, value: {p: q}}
- patch: |-
    $patch: delete
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: np}
