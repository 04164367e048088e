minutes: 5
number: 5
topic: workloads
exams: [cka/workloads, ckad/design]
after: [it-comes-back]
asks: [how-does-it-know, take-one-out]
keywords: label selector ReplicaSet matchLabels adopt orphan ownerReferences
renamed: { manual: { now: manual-pod, was: mine } }
terms: [term-label, term-selector, term-owner, term-adoption]
commands:
  - kubectl get pods --show-labels
  - kubectl get pods -l app=shop
  - kubectl get replicasets -o wide
docs: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
  - { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
setup:
  - do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: ReplicaSet
          metadata: { name: shop }
          spec:
            replicas: 3
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
    wait: 1s
    names: { pod: metadata.name }
steps:
  - question: how-does-it-know
    replaces: [three-with-a-label, { step: owns-three, numbered: no }]
    subjects: ["selector:replicasets.apps/default/shop"]

  - predict: how-many-run-then
    chapter: control
    choose: [2, 3, 4]
    answer: { count: "pods/default/shop-*", has: { status.phase: Running }, at: four-run }
    wrong: { "2": label-stops-nothing, "3": nobody-ends-it }
    subjects: ["selector:replicasets.apps/default/shop", "if:pods/default/{pod}=app=test"]

  - say: let-go
    do: { kubectl: "label pod {pod} app=test --overwrite" }
    until: { object: "pods/default/{pod}", has: { metadata.labels.app: test } }
    subjects: ["selector:replicasets.apps/default/shop"]

  - say: four-run
    replaces: [{ step: no-owner, numbered: no }, one-is-missing]
    chapter: start
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 4 }
    subjects: ["selector:replicasets.apps/default/shop"]

  - break: give-it-back
    chapter: control
    offer:
      - { text: same-label-again, kubectl: "label pod {pod} app=shop --overwrite" }
    subjects: ["selector:replicasets.apps/default/shop", "if:pods/default/{pod}=app=shop"]

  - say: one-too-many
    until: { object: "pods/default/shop-*", has: { metadata.deletionTimestamp: "*" } }
    wait: 3s
    names: { gone: metadata.name }
    subjects: ["selector:replicasets.apps/default/shop"]

  - check: your-own
    choose:
      - { value: "1", text: it-stays }
      - { value: "0", text: it-goes }
    answer: { count: "pods/default/{manual}", at: only-the-label }
    wrong: { "1": who-made-it }
    subjects: ["selector:replicasets.apps/default/shop", "with:pod={manual}", "if:planned"]

  - say: taken-and-deleted
    do: { kubectl: "run {manual} --image=nginx:1.27 --labels=app=shop" }
    until: { message: DELETE, from: "kube-controller-manager/*", about: "*{manual}*" }
    wait: 3s
    subjects: ["selector:replicasets.apps/default/shop"]

  - say: only-the-label
    chapter: end
    until: { gone: "pods/default/{manual}" }
    subjects: ["selector:replicasets.apps/default/shop", "with:match"]

  - say: in-your-app
    added: yes
    do:
      kubectl: "delete replicaset shop; kubectl apply -f shop.yaml"
      files: { shop.yaml: "@course-app before 4" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    wait: 1s
    manifest: { file: shop.yaml, fields: [spec.selector.matchLabels.app, spec.template.metadata.labels.app] }

  - try: label-the-db
    hints: 1
    manifest:
      file: shop.yaml
      object: Deployment/db
      blanks: [spec.selector.matchLabels.app, spec.template.metadata.labels.app]
    solution:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app after 4" }
    checks:
      - { text: own-label, object: deployments.apps/default/db, has: { spec.template.metadata.labels.app: db }, ready: yes }

  - say: told-apart
    added: yes
    until: { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
    wait: 1s

  - end: your-app
    app: shop.yaml
