minutes: 3
number: 22
exams: [cka/workloads]
after: [how-the-scheduler-chooses]
asks: [why-not-there, keep-a-node-free]
keywords: taint toleration nodeSelector NoSchedule NoExecute dedicated node GPU node affinity
goal:
  - { object: pods/default/render, has: { status.phase: Running, spec.nodeName: node-3 } }
steps:
  - question: how-do-they-get-there

  - say: before
    do:
      kubectl: apply -f before.yaml
      files:
        before.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: film }
          spec:
            nodeName: node-3
            containers:
              - name: film
                image: nginx:1.27
                resources: { requests: { cpu: "2" } }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 1
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
                    resources: { requests: { cpu: "1" } }
    until: { object: "pods/default/*", has: { status.phase: Running }, count: 2 }
    lights: ["pods/default/*"]

  - say: closed-to-others
    do: { kubectl: "taint nodes node-3 gpu=yes:NoSchedule" }
    until: { object: nodes/node-3, has: { spec.taints.0.key: gpu } }

  - predict: where-does-it-go
    chapter: choose
    click: node
    answer: { field: spec.nodeName, of: pods/default/draw, at: it-went }
    wrong: { node-3: M08 }

  - say: it-went
    do:
      kubectl: apply -f draw.yaml
      files:
        draw.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: draw }
          spec:
            tolerations: [{ key: gpu, operator: Exists }]
            containers:
              - name: draw
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    until: { object: pods/default/draw, has: { status.phase: Running } }
    names: { node: spec.nodeName }

  - try: mark-it
    numbered: no
    lights: [nodes/node-3]
    hints: 3
    solution: { kubectl: "label node node-3 gpu=yes" }

  - say: a-label-draws
    until: { object: nodes/node-3, has: { metadata.labels.gpu: "yes" } }

  - check: only-the-wish
    choose:
      - { value: Running, text: runs-there }
      - { value: Pending, text: it-waits }
    answer: { field: status.phase, of: pods/default/paint, at: not-let-in }
    wrong: { Running: both-needed }
    lights: [nodes/node-3]

  - say: not-let-in
    do:
      kubectl: apply -f paint.yaml
      files:
        paint.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: paint }
          spec:
            nodeSelector: { gpu: "yes" }
            containers:
              - name: paint
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    until: { state: unschedulable, chart: scheduling-cycle, about: pods/default/paint }

  - break: everybody-out
    chapter: control
    offer:
      - { text: harder-taint, kubectl: "taint nodes node-3 repair=now:NoExecute" }

  - say: put-out
    until: { object: pods/default/film, has: { metadata.deletionTimestamp: "*" } }
    lights: ["kube-controller-manager/cp-1", nodes/node-3]

  - say: open-again
    do: { kubectl: "taint nodes node-3 repair-" }
    until: { gone: pods/default/film }
    lights: [nodes/node-3]

  - end: both
    chapter: choose
    do:
      kubectl: apply -f render.yaml
      files:
        render.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: render }
          spec:
            nodeSelector: { gpu: "yes" }
            tolerations: [{ key: gpu, operator: Exists }]
            containers:
              - name: render
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
