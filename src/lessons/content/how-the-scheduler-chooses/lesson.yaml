minutes: 4
number: 20
exams: [cka/workloads]
after: [first-pod]
asks: [why-this-node, scheduler-is-down]
keywords: kube-scheduler score filter requests
terms: [term-filtering, term-scoring, term-binding, term-request]
commands:
  - kubectl get pods -o wide
  - kubectl describe nodes
  - kubectl get events --field-selector reason=Scheduled
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
renamed: { waiting: { now: cache, was: next } }
goal:
  - { object: pods/default/web, has: { status.phase: Running } }
  - { object: "pods/default/{waiting}", has: { status.phase: Running } }
steps:
  - question: which-node

  - say: two-are-there
    do:
      kubectl: apply -f first.yaml
      files:
        first.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: db }
          spec:
            nodeSelector: { kubernetes.io/hostname: node-1 }
            containers:
              - name: db
                image: nginx:1.27
                resources: { requests: { cpu: "2" } }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: mail }
          spec:
            nodeSelector: { kubernetes.io/hostname: node-2 }
            containers:
              - name: mail
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    until: { object: "pods/default/*", has: { status.phase: Running }, count: 2 }
    subjects: [pods/default/db, pods/default/mail, free-cpu]

  - predict: your-guess
    chapter: choose
    click: node
    answer: { field: spec.nodeName, of: pods/default/web }
    wrong: { node-1: no-room, node-2: less-room }
    subjects: [free-cpu]

  - say: from-inside
    do:
      kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: web }
          spec:
            containers:
              - name: web
                image: nginx:1.27
                resources: { requests: { cpu: "3" } }
    until: { state: PreFilter, chart: scheduling-cycle, about: pods/default/web }
    subjects: ["scheduling:filter", pods/default/web]

  - say: scored
    numbered: no
    subjects: ["scheduling:score", pods/default/web]

  - say: chosen
    until: { object: pods/default/web, has: { spec.nodeName: "*" } }
    names: { node: spec.nodeName }
    subjects: ["scheduling:choose", pods/default/web]

  - say: bound
    numbered: no
    until: { object: pods/default/web, has: { status.phase: Running } }
    subjects: [pods/default/web, "kubelet/{node}", etcd]

  - break: without-it
    offer:
      - { text: stop-it, stop: kube-scheduler/cp-1 }
    subjects: [kube-scheduler]

  - say: it-is-off
    subjects: [kube-scheduler, "pods/default/*"]

  - say: nobody-chooses
    do:
      kubectl: apply -f next.yaml
      files:
        next.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: {waiting} }
          spec:
            containers:
              - name: {waiting}
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    until: { object: "pods/default/{waiting}" }
    subjects: ["pods/default/{waiting}", kube-scheduler]

  - check: and-this-one
    click: node
    answer: { field: spec.nodeName, of: "pods/default/{waiting}" }
    wrong: { node-1: less-room-now, node-3: full-now }
    subjects: [free-cpu, kube-scheduler]

  - say: it-is-back
    do: { heal: all }
    until: { object: "pods/default/{waiting}", has: { spec.nodeName: "*" } }
    names: { second: spec.nodeName }
    subjects: ["scheduling:choose", "pods/default/{waiting}"]

  - end: that-is-how
