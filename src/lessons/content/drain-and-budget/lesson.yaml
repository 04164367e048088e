minutes: 3
number: 38
topic: nodes
exams: [cka/troubleshooting]
after: [it-comes-back]
asks: [drain-hangs, would-violate]
keywords: drain cordon PodDisruptionBudget eviction stuck
terms: [term-cordon, term-drain, term-budget, term-eviction]
commands:
  - kubectl get pdb -A
  - kubectl drain NODE --ignore-daemonsets --dry-run=server
  - kubectl uncordon NODE
docs: https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running } }
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
  - do: { kubectl: "create poddisruptionbudget shop --selector=app=shop --min-available=3" }
    until: { object: poddisruptionbudgets.policy/default/shop, has: { status.currentHealthy: 3 } }
steps:
  - question: may-they-just-go
    replaces: [one-each, the-budget]
    subjects: ["budget:poddisruptionbudgets.policy/default/shop", "hide:allowed", "if:nodes/node-1=drained"]

  - predict: will-it-go
    choose:
      - { value: "0", text: it-goes }
      - { value: "1", text: it-stays }
    answer: { count: "pods/default/shop-*", has: { spec.nodeName: node-1 }, at: asks-again }
    wrong: { "0": no-new-one-first }
    subjects: ["budget:poddisruptionbudgets.policy/default/shop", "hide:allowed", nodes/node-1, "if:nodes/node-1=drained"]

  - say: closed
    do: { kubectl: "drain node-1" }
    until: { object: nodes/node-1, has: { spec.unschedulable: true } }
    subjects: ["budget:poddisruptionbudgets.policy/default/shop", "hide:allowed", nodes/node-1]

  - say: refused
    until: { message: "429", to: kubectl, about: "pods/default/shop-*" }
    wait: 1s
    subjects: ["budget:poddisruptionbudgets.policy/default/shop"]

  - say: asks-again
    until: { message: POST, from: kubectl, about: "*/eviction" }
    wait: 6s
    subjects: ["budget:poddisruptionbudgets.policy/default/shop"]

  - break: make-room
    offer:
      - { text: one-more, kubectl: "scale deployment shop --replicas=4", session: t2 }
      - { text: want-less, kubectl: "patch poddisruptionbudget shop --patch '{\"spec\":{\"minAvailable\":2}}'", session: t2 }
    subjects: ["budget:poddisruptionbudgets.policy/default/shop", poddisruptionbudgets.policy/default/shop]

  - say: allowed
    numbered: no
    until: { object: poddisruptionbudgets.policy/default/shop, has: { status.disruptionsAllowed: 1 } }
    subjects: ["budget:poddisruptionbudgets.policy/default/shop", "hide:request", "with:new"]

  - say: may-go
    until: { message: "201", to: kubectl, about: "pods/default/shop-*" }
    subjects: ["budget:poddisruptionbudgets.policy/default/shop"]

  - say: empty
    until: { prints: "node/node-1 drained" }
    subjects: ["budget:poddisruptionbudgets.policy/default/shop", "hide:request", "with:new", nodes/node-1]

  - check: who-said-no
    click: part
    answer: { sender: { message: "429" } }
    wrong: { kube-controller-manager: only-counts, kubelet: only-stops, kube-scheduler: only-places }
    subjects: ["budget:poddisruptionbudgets.policy/default/shop", "hide:request", "hide:link"]

  - end: open-it-again
    subjects: ["budget:poddisruptionbudgets.policy/default/shop"]

dial:
  values: [0, 2, 3, 4, 5, 6]
  start: 5
  setup:
    - kubectl: cordon node-2 node-3
    - kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 6
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
                    readinessProbe: { initialDelaySeconds: 5, periodSeconds: 1, tcpSocket: { port: 80 } }
    - kubectl: rollout status deployment/shop
    - kubectl: uncordon node-2 node-3
  run:
    - kubectl: create poddisruptionbudget shop --selector=app=shop --min-available={value}
    - wait: 4s
    - kubectl: drain node-1 --ignore-daemonsets
    - wait: 18s
  subjects: ["budget:poddisruptionbudgets.policy/default/shop"]
