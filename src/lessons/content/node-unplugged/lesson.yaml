minutes: 5
number: 37
topic: nodes
exams: [cka/troubleshooting, cka/networking]
after: [it-comes-back]
asks: [dead-yet-running, why-so-late, stuck-in-terminating, only-some-time-out, when-is-it-avoided]
keywords: NotReady Lease eviction toleration taint node down failure Terminating stuck timeout endpoints traffic
terms: [term-lease, term-not-ready, term-eviction, term-terminating]
commands:
  - kubectl get leases -n kube-node-lease
  - kubectl describe node NODE
  - kubectl get pods -o wide
  - kubectl get pod POD -o jsonpath='{.spec.tolerations}'
docs: https://kubernetes.io/docs/concepts/architecture/nodes/
goal:
  - { object: "pods/default/shop-*", has: { spec.containers.0.image: "nginx:1.28", status.containerStatuses.0.ready: true }, count: 3 }
  - { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
  - until: { object: "pods/default/shop-*", has: { spec.nodeName: node-1 } }
    names: { pod: metadata.name }
  - do: { kubectl: "create service nodeport shop --tcp=80 --node-port=30080" }
    added: yes
    wait: 3s
  - do: { traffic: "http://192.0.2.11:30080/", per-second: 2 }
    added: yes
    wait: 27s
steps:
  - question: when-is-it-missed
    replaces: [one-each, { step: heartbeat, numbered: no }]
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/shop-*", "time:nodes/node-1", "with:command=", "if:nodes/node-1=failing"]

  - break: pull-the-plug
    offer:
      - { text: switch-it-off, power-off: node-1 }
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/shop-*", "time:nodes/node-1", "with:command=", "if:nodes/node-1=stopped"]

  - say: nobody-knows
    wait: 25s
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/shop-*", "time:nodes/node-1", "with:command="]

  - say: not-ready
    chapter: control
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/shop-*", "time:nodes/node-1", "with:command="]

  - predict: when-is-it-replaced
    choose:
      - { value: 0, text: at-once }
      - { value: 1, text: in-one }
      - { value: 5, text: in-five }
    answer: { minutes-since: not-ready, at: given-up }
    wrong: { "0": M28, "1": M28 }
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/shop-*", "time:nodes/node-1", "with:command=", "if:pods/default/{pod}"]

  - say: traffic-recovers
    numbered: no
    wait: 18s
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/shop-*", "time:nodes/node-1", "with:command=", services/default/shop]

  - say: given-up
    until: { object: "pods/default/{pod}", has: { metadata.deletionTimestamp: "*" } }
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/shop-*", "time:nodes/node-1", "with:command="]

  - say: it-runs
    replaces: [replaced, how-many-known, { step: terminating, numbered: no }]
    chapter: start
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    wait: 30s
    subjects: [deployments.apps/default/shop, "pods/default/shop-*", "time:nodes/node-1", "with:command="]

  - check: does-it-move-back
    numbered: no
    choose: [{ value: 1, text: moves-back }, { value: 0, text: stays-empty }]
    answer: { count: "pods/default/shop-*", has: { spec.nodeName: node-1 }, at: power-again }
    wrong: { "1": never-moves }
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/shop-*", "time:nodes/node-1", "with:command=", "if:nodes/node-1=restarted"]

  - say: power-again
    replaces: [{ step: cleaned-up, numbered: no }]
    do: { heal: all }
    until: { gone: "pods/default/{pod}" }
    wait: 20s
    subjects: [deployments.apps/default/shop, nodes/node-1, "pods/default/shop-*", "time:nodes/node-1", "with:command="]

  - say: it-stays-there
    chapter: end
    until: { gone: "pods/default/{pod}" }
    subjects: [deployments.apps/default/shop, nodes/node-1, "time:nodes/node-1", "with:command="]

  - say: back-to-your-app
    added: yes
    do:
      kubectl: "apply -f shop.yaml; kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml"
      files: { shop.yaml: "@course-app before 12" }
    until: { object: horizontalpodautoscalers.autoscaling/default/shop, has: { status.conditions.1.status: "True" } }
    app: shop.yaml

  - try: shorten-the-wait
    hints: 1
    manifest:
      file: shop.yaml
      object: Deployment/shop
      blanks: [spec.template.spec.tolerations.0.tolerationSeconds]
    solution:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app after 12" }
    checks:
      - { text: one-minute, object: deployments.apps/default/shop, has: { spec.template.spec.tolerations.0.tolerationSeconds: 60 } }

  - say: shorter
    added: yes
    until: { object: "pods/default/shop-*", has: { spec.tolerations.0.tolerationSeconds: 60, status.containerStatuses.0.ready: true }, count: 3 }
    wait: 45s

  - end: your-app
    app: shop.yaml

dial:
  step: it-stays-there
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
            replicas: 3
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
    - wait: 30s
    - power-off: node-1
    - wait: 380s
  subjects: [deployments.apps/default/shop, nodes/node-1, "time:nodes/node-1", "with:command="]
