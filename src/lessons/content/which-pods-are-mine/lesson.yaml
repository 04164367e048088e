minutes: 3
number: 5
exams: [cka/workloads, ckad/design]
after: [it-comes-back]
asks: [how-does-it-know, take-one-out]
keywords: label selector ReplicaSet matchLabels adopt orphan ownerReferences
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
    lights: ["pods/default/shop-*"]

  - predict: how-many-run-then
    chapter: control
    choose: [2, 3, 4]
    answer: { count: "pods/default/shop-*", has: { status.phase: Running }, at: four-run }
    wrong: { "2": label-stops-nothing, "3": nobody-ends-it }
    lights: ["pods/default/{pod}"]

  - say: let-go
    do: { kubectl: "label pod {pod} app=test --overwrite" }
    until: { message: PATCH, from: "kube-controller-manager/*", about: "pods/default/{pod}" }

  - say: one-is-missing
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    lights: ["kube-controller-manager/cp-1"]

  - say: four-run
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }
    lights: ["pods/default/shop-*"]

  - break: give-it-back
    chapter: control
    offer:
      - { text: same-label-again, kubectl: "label pod {pod} app=shop --overwrite" }

  - say: one-too-many
    until: { object: "pods/default/shop-*", has: { metadata.deletionTimestamp: "*" } }
    names: { gone: metadata.name }
    lights: ["kube-controller-manager/cp-1"]

  - check: your-own
    choose:
      - { value: "1", text: it-stays }
      - { value: "0", text: it-goes }
    answer: { count: pods/default/mine, at: only-the-label }
    wrong: { "1": who-made-it }

  - say: taken-and-deleted
    do: { kubectl: "run mine --image=nginx:1.27 --labels=app=shop" }
    until: { message: DELETE, from: "kube-controller-manager/*", about: "*mine*" }

  - end: only-the-label
    until: { gone: pods/default/mine }
