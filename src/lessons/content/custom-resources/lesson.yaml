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
setup:
  - do:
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
steps:
  - question: your-own-kind
    replaces: [unknown-kind]
    subjects: ["kinds:backups.example.com"]

  - say: definition
    replaces: [schema]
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
    subjects: ["kinds:backups.example.com"]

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
    subjects: ["kinds:backups.example.com"]

  - predict: how-many-pods
    choose:
      - { value: "0", text: no-pod }
      - { value: "1+", text: a-pod }
    answer: { count: "pods/default/*", at: stored }
    wrong: { "1+": no-behavior }
    subjects: ["kinds:backups.example.com", "hide:request", "with:command=apply -f nightly.yaml", "if:kind:Pod", "if:kind:custom=name: nightly"]

  - say: stored
    replaces: [only-data]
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
    wait: 10s
    subjects: ["kinds:backups.example.com", "with:pods"]

  - say: operator
    chapter: control
    subjects: ["kinds:backups.example.com", "with:operator", "with:missing=Job"]

  - check: what-remains
    choose:
      - { value: "1", text: it-stays }
      - { value: "0", text: it-is-deleted }
    answer: { count: "backups.example.com/*/*", at: all-gone }
    wrong: { "1": deleted-with-it }
    subjects: ["kinds:backups.example.com", "hide:request", "with:command=delete crd backups.example.com"]

  - break: uninstall
    chapter: store
    offer:
      - { text: delete-the-crd, kubectl: "delete crd backups.example.com" }
    subjects: ["kinds:backups.example.com", "hide:request", "with:command=delete crd backups.example.com"]

  - say: all-gone
    until: { gone: customresourcedefinitions.apiextensions.k8s.io/backups.example.com }
    subjects: ["kinds:backups.example.com"]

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
    subjects: ["kinds:backups.example.com", "with:deleted"]

  - end: data-and-behavior
    subjects: ["recall:operator"]
