minutes: 4
number: 18c
topic: extending
exams: [cka/architecture, ckad/configuration]
after: [between-you-and-etcd, how-everyone-knows]
asks: [what-is-a-crd, no-matches-for-kind, nothing-happens]
keywords: CRD CRDs CustomResourceDefinition custom resource operator schema OpenAPI extend API 定制资源 自定义资源
terms: [term-crd, term-custom-resource, term-operator]
commands:
  - kubectl get crds
  - kubectl api-resources
  - kubectl explain customresourcedefinition.spec.versions
docs: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/
goal:
  - { object: customresourcedefinitions.apiextensions.k8s.io/backups.example.com }
  - { gone: backups.example.com/default/nightly }
steps:
  - question: your-own-kind

  - say: unknown-kind
    do:
      kubectl: apply -f nightly.yaml
      files:
        nightly.yaml: |
          apiVersion: example.com/v1
          kind: Backup
          metadata:
            name: nightly
          spec:
            database: shop
            keepDays: 7
    until: { prints: "no matches for kind" }
    show: { output: "apply -f nightly.yaml", mark: [no matches for kind] }

  - say: definition
    chapter: store
    do:
      kubectl: apply -f crd.yaml
      files:
        crd.yaml: |
          apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          metadata:
            name: backups.example.com
          spec:
            group: example.com
            scope: Namespaced
            names: { kind: Backup, plural: backups }
            versions:
              - name: v1
                served: true
                storage: true
                additionalPrinterColumns:
                  - { name: Database, type: string, jsonPath: .spec.database }
                  - { name: Keep-Days, type: integer, jsonPath: .spec.keepDays }
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      spec:
                        type: object
                        description: The desired backup.
                        properties:
                          database: { type: string, description: The database to back up. }
                          keepDays: { type: integer, minimum: 1, description: Days to keep it. At least 1. }
                      status:
                        type: object
                        properties:
                          phase: { type: string }
    until:
      object: customresourcedefinitions.apiextensions.k8s.io/backups.example.com
      has: { status.conditions.1.status: "True" }
    show:
      yaml: customresourcedefinitions.apiextensions.k8s.io/backups.example.com
      mark: [spec.group, spec.names.kind, spec.names.plural]
      context: [spec.scope, spec.versions.0.name]

  - say: schema
    do: { kubectl: "explain backup.spec" }
    until: { prints: keepDays }
    show: { output: "explain backup.spec", mark: [database, keepDays] }
    subjects: [customresourcedefinitions.apiextensions.k8s.io/backups.example.com]

  - say: rejected
    do:
      kubectl: apply -f invalid.yaml
      files:
        invalid.yaml: |
          apiVersion: example.com/v1
          kind: Backup
          metadata:
            name: nightly
          spec:
            database: shop
            keepDays: 0
    until: { prints: "is invalid" }
    subjects: ["gate:validation", "gate:response"]

  - predict: how-many-pods
    choose:
      - { value: "0", text: no-pod }
      - { value: "1+", text: a-pod }
    answer: { count: "pods/default/*", at: only-data }
    wrong: { "1+": no-behavior }
    subjects: [customresourcedefinitions.apiextensions.k8s.io/backups.example.com, "nodes/*"]

  - say: stored
    do:
      kubectl: apply -f nightly.yaml
      files:
        nightly.yaml: |
          apiVersion: example.com/v1
          kind: Backup
          metadata:
            name: nightly
          spec:
            database: shop
            keepDays: 7
    until: { prints: "nightly created" }
    subjects: ["gate:storage", "gate:response", backups.example.com/default/nightly]

  - say: only-data
    chapter: control
    do: { terminal: "sleep 10; kubectl get backups" }
    until: { prints: nightly }
    subjects: [backups.example.com/default/nightly, "field:spec.database", "field:spec.keepDays", "field:status", "nodes/*"]

  - say: operator
    do: { kubectl: "get backup nightly -o yaml" }
    until: { prints: "kind: Backup" }
    subjects: [backups.example.com/default/nightly, "field:spec.database", "field:spec.keepDays", "field:status", operator, kube-apiserver]

  - check: what-remains
    choose:
      - { value: "1", text: it-stays }
      - { value: "0", text: it-is-deleted }
    answer: { count: "backups.example.com/*/*", at: all-gone }
    wrong: { "1": deleted-with-it }
    subjects: [customresourcedefinitions.apiextensions.k8s.io/backups.example.com, backups.example.com/default/nightly]

  - break: uninstall
    chapter: store
    offer:
      - { text: delete-the-crd, kubectl: "delete crd backups.example.com" }
    subjects: [customresourcedefinitions.apiextensions.k8s.io/backups.example.com, backups.example.com/default/nightly]

  - say: all-gone
    until: { gone: customresourcedefinitions.apiextensions.k8s.io/backups.example.com }
    subjects: [customresourcedefinitions.apiextensions.k8s.io/backups.example.com, backups.example.com/default/nightly]

  - say: reinstalled
    do:
      kubectl: apply -f crd.yaml
      files:
        crd.yaml: |
          apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          metadata:
            name: backups.example.com
          spec:
            group: example.com
            scope: Namespaced
            names: { kind: Backup, plural: backups }
            versions:
              - name: v1
                served: true
                storage: true
                additionalPrinterColumns:
                  - { name: Database, type: string, jsonPath: .spec.database }
                  - { name: Keep-Days, type: integer, jsonPath: .spec.keepDays }
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      spec:
                        type: object
                        description: The desired backup.
                        properties:
                          database: { type: string, description: The database to back up. }
                          keepDays: { type: integer, minimum: 1, description: Days to keep it. At least 1. }
                      status:
                        type: object
                        properties:
                          phase: { type: string }
    until:
      object: customresourcedefinitions.apiextensions.k8s.io/backups.example.com
      has: { status.conditions.1.status: "True" }
    subjects: [customresourcedefinitions.apiextensions.k8s.io/backups.example.com, backups.example.com/default/nightly]

  - end: data-and-behavior
