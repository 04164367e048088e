minutes: 2
number: 18
topic: api
after: [first-pod]
asks: [has-been-modified, is-it-locked]
keywords: 409 Conflict resourceVersion optimistic lock
terms: [term-resource-version, term-optimistic, term-conflict]
commands:
  - kubectl get ns default -o jsonpath='{.metadata.resourceVersion}'
  - kubectl explain deployment.metadata.resourceVersion
docs: https://kubernetes.io/docs/reference/using-api/api-concepts/
goal:
  - { object: deployments.apps/default/shop, has: { spec.replicas: 3, spec.template.spec.containers.0.image: "nginx:1.28" } }
steps:
  - question: who-wins

  - say: both-read
    do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 2
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
    until: { object: deployments.apps/default/shop, has: { status.availableReplicas: 2 } }
    names: { version: metadata.resourceVersion }
    show:
      yaml: deployments.apps/default/shop
      mark: [metadata.resourceVersion]
      context: [spec.replicas, spec.template.spec.containers.0.image]

  - say: ann-writes
    chapter: store
    do:
      kubectl: apply -f ann.yaml
      files:
        ann.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
            resourceVersion: "{version}"
          spec:
            replicas: 3
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
    until: { object: deployments.apps/default/shop, has: { spec.replicas: 3 } }
    names: { newer: metadata.resourceVersion }
    show: { yaml: deployments.apps/default/shop, mark: [metadata.resourceVersion, spec.replicas] }
    subjects: [deployments.apps/default/shop]

  - predict: ben-writes
    choose:
      - { value: "2", text: ben-wins }
      - { value: "3", text: ann-stays }
    answer: { field: spec.replicas, of: deployments.apps/default/shop, at: refused }
    wrong: { "2": M37 }
    show:
      yaml: deployments.apps/default/shop
      mark: [spec.replicas]
      context: [metadata.resourceVersion, spec.template.spec.containers.0.image]

  - say: refused
    do:
      kubectl: apply -f ben.yaml
      session: t2
      files:
        ben.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
            resourceVersion: "{version}"
          spec:
            replicas: 2
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.28
    until: { message: "409", to: kubectl }
    subjects: ["gate:storage", "gate:response"]

  - break: once-more
    offer:
      - text: same-file
        kubectl: apply -f ben.yaml
        session: t2
        files:
          ben.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
              resourceVersion: "{version}"
            spec:
              replicas: 2
              selector: { matchLabels: { app: shop } }
              template:
                metadata: { labels: { app: shop } }
                spec:
                  containers:
                    - name: shop
                      image: nginx:1.28
    subjects: ["gate:storage", "gate:response"]

  - say: refused-again
    until: { message: "409", to: kubectl }
    subjects: ["gate:storage", "gate:response"]

  - check: who-refused
    click: part
    answer: { sender: { message: "409", to: kubectl } }
    wrong: { etcd: M37b }
    subjects: [deployments.apps/default/shop]

  - say: ben-reads-again
    do: { kubectl: "get deployment shop -o yaml", session: t2 }
    until: { object: deployments.apps/default/shop, has: { status.availableReplicas: 3 } }
    names: { newest: metadata.resourceVersion }
    show:
      yaml: deployments.apps/default/shop
      mark: [metadata.resourceVersion, spec.replicas]
      context: [spec.template.spec.containers.0.image]

  - say: retry-succeeds
    numbered: no
    do:
      kubectl: apply -f ben.yaml
      session: t2
      files:
        ben.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
            resourceVersion: "{newest}"
          spec:
            replicas: 3
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.28
    until: { object: deployments.apps/default/shop, has: { spec.template.spec.containers.0.image: "nginx:1.28" } }
    show:
      yaml: deployments.apps/default/shop
      mark: [spec.replicas, spec.template.spec.containers.0.image]
      context: [metadata.resourceVersion]

  - end: read-then-write
