minutes: 3
number: 5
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
  - { object: "pods/default/*", has: { metadata.labels.app: shop, status.phase: Running }, count: 3 }
steps:
  - question: how-does-it-know

  - say: three-with-a-label
    do:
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
    names: { pod: metadata.name }
    subjects: [replicasets.apps/default/shop, "field:spec.selector.matchLabels", "field:spec.replicas", "pods/default/shop-*", "pod-field:metadata.labels"]

  - say: owns-three
    numbered: no
    until: { object: replicasets.apps/default/shop, has: { status.readyReplicas: 3 } }
    subjects: ["pods/default/{pod}", "field:metadata.labels", "field:metadata.ownerReferences", "pod-field:metadata.labels"]

  - predict: how-many-run-then
    chapter: control
    choose: [2, 3, 4]
    answer: { count: "pods/default/shop-*", has: { status.phase: Running }, at: four-run }
    wrong: { "2": label-stops-nothing, "3": nobody-ends-it }
    subjects: ["pods/default/{pod}", "field:metadata.labels", "field:metadata.ownerReferences", "pod-field:metadata.labels"]

  - say: let-go
    do: { kubectl: "label pod {pod} app=test --overwrite" }
    until: { message: "200", to: "kube-controller-manager/*", about: "pods/default/{pod}" }
    subjects: ["pods/default/{pod}", "field:metadata.labels", "field:metadata.ownerReferences", "pod-field:metadata.labels"]

  - say: one-is-missing
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    xray: { part: kube-controller-manager, about: "controller:replicaset POST" }
    subjects: [desired, actual, write]

  - say: four-run
    replaces: [{ step: no-owner, numbered: no }]
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }
    subjects: [replicasets.apps/default/shop, "field:spec.selector.matchLabels", "field:spec.replicas", "pods/default/shop-*", "pod-field:metadata.labels"]

  - break: give-it-back
    chapter: control
    offer:
      - { text: same-label-again, kubectl: "label pod {pod} app=shop --overwrite" }
    subjects: [replicasets.apps/default/shop, "field:spec.selector.matchLabels", "field:spec.replicas", "pods/default/shop-*", "pod-field:metadata.labels"]

  - say: one-too-many
    until: { object: "pods/default/shop-*", has: { metadata.deletionTimestamp: "*" } }
    names: { gone: metadata.name }
    xray: { part: kube-controller-manager, about: "controller:replicaset DELETE" }
    subjects: [desired, actual, write]

  - check: your-own
    choose:
      - { value: "1", text: it-stays }
      - { value: "0", text: it-goes }
    answer: { count: "pods/default/{manual}", at: only-the-label }
    wrong: { "1": who-made-it }
    subjects: [replicasets.apps/default/shop, "field:spec.selector.matchLabels", "field:spec.replicas", "pods/default/shop-*", "pod-field:metadata.labels"]

  - say: taken-and-deleted
    do: { kubectl: "run {manual} --image=nginx:1.27 --labels=app=shop" }
    until: { message: DELETE, from: "kube-controller-manager/*", about: "*{manual}*" }
    xray: { part: kube-controller-manager, about: "controller:replicaset DELETE" }
    subjects: [actual, "pods/default/{manual}", write]

  - end: only-the-label
    until: { gone: "pods/default/{manual}" }
