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
setup:
  - do:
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
steps:
  - question: who-wins
    replaces: [both-read]
    subjects: ["conflict:deployments.apps/default/shop", "with:editors=Ann,Ben"]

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
    # The controller's status updates change the version too.
    wait: 10s
    subjects: ["conflict:deployments.apps/default/shop", "with:editors=Ann,Ben", "hide:verdict"]

  - predict: ben-writes
    choose:
      - { value: "2", text: ben-wins }
      - { value: "3", text: ann-stays }
    answer: { field: spec.replicas, of: deployments.apps/default/shop, at: refused }
    wrong: { "2": M37 }
    subjects: ["conflict:deployments.apps/default/shop", "with:editors=Ann,Ben", "hide:verdict", "hide:request", "if:editor:1=image: nginx:1.28"]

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
    until: { prints: "(Conflict)", session: t2 }
    subjects: ["conflict:deployments.apps/default/shop", "with:editors=Ann,Ben"]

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
    subjects: ["conflict:deployments.apps/default/shop", "with:editors=Ann,Ben", "hide:verdict", "hide:request", "if:editor:1=apply -f ben.yaml"]

  - say: refused-again
    until: { prints: "(Conflict)", session: t2 }
    subjects: ["conflict:deployments.apps/default/shop", "with:editors=Ann,Ben"]

  - check: who-refused
    choose: [kubectl, kube-apiserver, etcd]
    answer: { sender: { message: "409", to: kubectl } }
    wrong: { etcd: M37b }
    subjects: ["conflict:deployments.apps/default/shop", "with:editors=Ann,Ben", "hide:request", "if:editor:1", "if:apiserver", "if:etcd"]

  - say: ben-reads-again
    do: { kubectl: "get deployment shop -o yaml", session: t2 }
    until: { prints: "kind: Deployment", session: t2 }
    names: { newest: { field: metadata.resourceVersion, of: deployments.apps/default/shop } }
    subjects: ["conflict:deployments.apps/default/shop", "with:editors=Ann,Ben"]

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
    until: { prints: configured, session: t2 }
    subjects: ["conflict:deployments.apps/default/shop", "with:editors=Ann,Ben"]

  - end: read-then-write
    subjects: ["recall:refused"]
