minutes: 5
number: 20
topic: scheduling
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
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
setup:
  - do:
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
    wait: 1s
steps:
  - question: which-node
    replaces: [two-are-there]
    subjects: [tracks, kube-scheduler, pods/default/db, pods/default/mail, "with:command=apply -f web.yaml", "if:kube-scheduler"]

  - predict: your-guess
    chapter: choose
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
    until: { object: pods/default/web }
    click: node
    answer: { field: spec.nodeName, of: pods/default/web }
    wrong: { node-1: no-room, node-2: less-room }
    subjects: [tracks, pods/default/web, "field:spec.containers.0.resources.requests.cpu", "field:spec.nodeName"]

  - say: from-inside
    until: { state: PreFilter, chart: scheduling-cycle, about: pods/default/web }
    subjects: ["scheduling:filter", pods/default/web]

  - say: scored
    numbered: no
    subjects: ["scheduling:choose", pods/default/web]

  - say: bound
    numbered: no
    replaces: [chosen]
    until: { object: pods/default/web, has: { status.phase: Running } }
    names: { node: spec.nodeName }
    subjects: ["motion:bind", pods/default/web]

  - say: started
    numbered: no
    wait: 1s
    subjects: ["motion:status", pods/default/web]

  - break: without-it
    offer:
      - { text: stop-it, stop: kube-scheduler/cp-1 }
    subjects: [tracks, kube-scheduler, "with:command=", "if:kube-scheduler=stopped"]

  - say: it-is-off
    subjects: [tracks, kube-scheduler, "pods/default/*", "with:command="]

  - check: and-this-one
    replaces: [nobody-chooses]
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
    click: node
    answer: { field: spec.nodeName, of: "pods/default/{waiting}" }
    wrong: { node-1: less-room-now, node-3: full-now }
    subjects: [tracks, kube-scheduler, "pods/default/{waiting}", "field:spec.containers.0.resources.requests.cpu", "field:spec.nodeName"]

  - say: that-is-how
    chapter: end
    replaces: [it-is-back]
    do: { heal: all }
    until: { object: "pods/default/{waiting}", has: { status.phase: Running } }
    subjects: ["scheduling:choose", "pods/default/{waiting}"]

  - say: back-to-your-app
    added: yes
    do:
      kubectl: "delete pods --all; kubectl apply -f shop.yaml"
      files: { shop.yaml: "@course-app before 3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    wait: 1s
    app: shop.yaml

  - try: request-cpu
    hints: 1
    manifest:
      file: shop.yaml
      object: Deployment/shop
      blanks: [spec.template.spec.containers.0.resources.requests.cpu]
    solution:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app after 3" }
    checks:
      - { text: a-fifth, object: deployments.apps/default/shop, has: { spec.template.spec.containers.0.resources.requests.cpu: 200m }, ready: yes }

  - say: reserved
    added: yes
    until: { object: "pods/default/shop-*", has: { spec.containers.0.resources.requests.cpu: 200m, status.containerStatuses.0.ready: true }, count: 3 }
    wait: 3s

  - end: your-app
    app: shop.yaml
