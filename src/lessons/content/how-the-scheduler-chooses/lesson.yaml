minutes: 4
number: 20
exams: [cka/workloads]
after: [first-pod]
asks: [why-this-node, scheduler-is-down]
keywords: kube-scheduler score filter requests
goal:
  - { object: pods/default/web, has: { status.phase: Running } }
  - { object: pods/default/next, has: { status.phase: Running } }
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
    lights: [pods/default/db, pods/default/mail]

  - predict: your-guess
    chapter: choose
    click: node
    answer: { field: spec.nodeName, of: pods/default/web }
    wrong: { node-1: no-room, node-2: less-room }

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
    inside: pods/default/web

  - say: chosen
    until: { object: pods/default/web, has: { spec.nodeName: "*" } }
    names: { node: spec.nodeName }

  - break: without-it
    offer:
      - { text: stop-it, stop: kube-scheduler/cp-1 }

  - say: it-is-off
    lights: ["kube-scheduler/cp-1"]

  - say: nobody-chooses
    do:
      kubectl: apply -f next.yaml
      files:
        next.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: next }
          spec:
            containers:
              - name: next
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    until: { object: pods/default/next }

  - check: and-this-one
    click: node
    answer: { field: spec.nodeName, of: pods/default/next }
    wrong: { node-1: less-room-now, node-3: full-now }

  - say: it-is-back
    do: { heal: all }
    until: { object: pods/default/next, has: { spec.nodeName: "*" } }
    names: { second: spec.nodeName }

  - end: that-is-how
