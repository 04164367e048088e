minutes: 3
number: 37
exams: [cka/troubleshooting]
after: [it-comes-back]
asks: [dead-yet-running, why-so-late, stuck-in-terminating]
keywords: NotReady Lease eviction toleration taint node down failure Terminating stuck
terms: [term-lease, term-not-ready, term-eviction, term-terminating]
commands:
  - kubectl get leases -n kube-node-lease
  - kubectl describe node NODE
  - kubectl get pods -o wide
  - kubectl get pod POD -o jsonpath='{.spec.tolerations}'
docs: https://kubernetes.io/docs/concepts/architecture/nodes/
goal:
  - { object: nodes/node-1, has: { status.conditions.3.status: "True" } }
  - { object: "pods/default/shop-*", count: 3 }
steps:
  - question: when-is-it-missed

  - say: one-each
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    subjects: ["pods/default/shop-*"]

  - say: heartbeat
    numbered: no
    subjects: [leases.coordination.k8s.io/kube-node-lease/node-1, "field:spec.renewTime", nodes/node-1, "time:nodes/node-1"]

  - break: pull-the-plug
    offer:
      - { text: switch-it-off, power-off: node-1 }
    subjects: [leases.coordination.k8s.io/kube-node-lease/node-1, "field:spec.renewTime", nodes/node-1, "time:nodes/node-1"]

  - say: nobody-knows
    until: { object: "pods/default/shop-*", has: { spec.nodeName: node-1 } }
    names: { pod: metadata.name }
    subjects: ["pods/default/{pod}", "field:spec.nodeName", "field:status.phase", nodes/node-1, "time:nodes/node-1"]

  - say: not-ready
    chapter: control
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/{pod}", "time:nodes/node-1"]

  - predict: when-is-it-replaced
    choose:
      - { value: 0, text: at-once }
      - { value: 1, text: in-one }
      - { value: 5, text: in-five }
    answer: { minutes-since: not-ready, at: it-runs }
    wrong: { "0": M28, "1": M28 }
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/{pod}", "time:nodes/node-1"]

  - say: given-up
    until: { object: "pods/default/{pod}", has: { metadata.deletionTimestamp: "*" } }
    subjects: ["pods/default/{pod}", "field:spec.tolerations.1.tolerationSeconds", "field:status", "time:nodes/node-1"]

  - say: replaced
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    subjects: [deployments.apps/default/shop, "pods/default/{pod}", "pods/default/{new}", "time:nodes/node-1"]

  - say: it-runs
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }
    names: { node: spec.nodeName }
    subjects: ["pods/default/shop-*", "time:nodes/node-1"]

  - check: how-many-known
    choose: [3, 4]
    answer: { count: "pods/default/shop-*" }
    wrong: { "3": still-listed }
    subjects: [deployments.apps/default/shop, "field:spec.replicas", "time:nodes/node-1"]

  - say: terminating
    numbered: no
    subjects: ["pods/default/{pod}", "field:spec.nodeName", "field:status", "pods/default/shop-*", "time:nodes/node-1"]

  - say: power-again
    replaces: [{ step: cleaned-up, numbered: no }]
    do: { heal: all }
    until: { gone: "pods/default/{pod}" }
    subjects: ["pods/default/{pod}", "field:status", nodes/node-1, "pods/default/shop-*", "time:nodes/node-1"]

  - end: it-stays-there
    until: { gone: "pods/default/{pod}" }

dial:
  values: [0, 30, 60, 120, 300]
  start: 300
  setup:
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
                tolerations:
                  - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: {value} }
                containers:
                  - name: shop
                    image: nginx:1.27
    - kubectl: rollout status deployment/shop
  run:
    - wait: 20s
    - mark: failure
    - power-off: node-1
    - wait: 380s
  every: 10s
  plot:
    - { text: healthy, color: app-1, count: &healthy { objects: pods/default/*, has: { spec.nodeName: [node-2, node-3] } } }
    - { text: believed, color: app-3, count: { objects: pods/default/*, state: ready, has: { spec.nodeName: node-1 } } }
    - { text: waiting, color: warning, count: { objects: pods/default/*, state: not-ready, has: { spec.nodeName: node-1 } } }
    - { text: evicted, color: terminating, count: { objects: pods/default/*, state: terminating } }
  figure: { measure: seconds-until, count: *healthy, reaches: 6 }
