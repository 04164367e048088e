minutes: 3
number: 22
topic: scheduling
exams: [cka/workloads]
after: [how-the-scheduler-chooses]
asks: [why-not-there, keep-a-node-free]
keywords: taint toleration nodeSelector NoSchedule NoExecute dedicated node GPU node affinity
terms: [term-taint, term-toleration, term-node-selector, term-no-execute]
commands:
  - kubectl describe nodes | grep Taints
  - kubectl get nodes --show-labels
  - kubectl explain pod.spec.tolerations
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
renamed:
  old: { now: old-job, was: film }
  tolerating: { now: toleration-only, was: draw }
  selecting: { now: selector-only, was: paint }
  job: { now: gpu-job, was: render }
goal:
  - { object: "pods/default/{job}", has: { status.phase: Running, spec.nodeName: node-3 } }
setup:
  - do:
      kubectl: apply -f before.yaml
      files:
        before.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: {old} }
          spec:
            nodeName: node-3
            containers:
              - name: {old}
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
steps:
  - question: how-do-they-get-there
    replaces: [before]
    subjects: ["placement:nodes/node-3", "if:node:node-3=gpu=yes"]

  - say: closed-to-others
    do: { kubectl: "taint nodes node-3 gpu=yes:NoSchedule" }
    until: { object: nodes/node-3, has: { spec.taints.0.key: gpu } }
    subjects: ["placement:nodes/node-3", "with:others"]

  - predict: where-does-it-go
    chapter: choose
    do:
      kubectl: apply -f draw.yaml
      files:
        draw.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: {tolerating} }
          spec:
            tolerations: [{ key: gpu, operator: Exists }]
            containers:
              - name: {tolerating}
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    until: { object: "pods/default/{tolerating}" }
    click: node
    answer: { field: spec.nodeName, of: "pods/default/{tolerating}", at: it-went }
    wrong: { node-3: M08 }
    subjects: ["placement:pods/default/{tolerating}", "hide:verdicts"]

  - say: it-went
    until: { object: "pods/default/{tolerating}", has: { status.phase: Running } }
    names: { node: spec.nodeName }
    subjects: ["placement:pods/default/{tolerating}"]

  - try: mark-it
    numbered: no
    hints: 3
    solution: { kubectl: "label node node-3 gpu=yes" }
    subjects: ["placement:nodes/node-3"]

  - say: a-label-draws
    until: { object: nodes/node-3, has: { metadata.labels.gpu: "yes" } }
    subjects: ["placement:nodes/node-3", "with:others"]

  - check: only-the-wish
    do:
      kubectl: apply -f paint.yaml
      files:
        paint.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: {selecting} }
          spec:
            nodeSelector: { gpu: "yes" }
            containers:
              - name: {selecting}
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    until: { object: "pods/default/{selecting}" }
    choose:
      - { value: Running, text: runs-there }
      - { value: Pending, text: it-waits }
    answer: { field: status.phase, of: "pods/default/{selecting}", at: not-let-in }
    wrong: { Running: both-needed }
    subjects: ["placement:pods/default/{selecting}", "hide:verdicts"]

  - say: not-let-in
    until: { state: unschedulable, chart: scheduling-cycle, about: "pods/default/{selecting}" }
    subjects: ["placement:pods/default/{selecting}"]

  - break: everybody-out
    chapter: control
    offer:
      - { text: harder-taint, kubectl: "taint nodes node-3 repair=now:NoExecute" }
    subjects: ["placement:pods/default/{old}", "if:nodes/node-3=repair=now:NoExecute"]

  - say: put-out
    until: { object: "pods/default/{old}", has: { metadata.deletionTimestamp: "*" } }
    subjects: ["placement:pods/default/{old}", "with:controllers"]

  - say: open-again
    replaces: [{ step: needs-both, numbered: no }]
    do: { kubectl: "taint nodes node-3 repair-" }
    until: { prints: untainted }
    wait: 2s
    subjects: ["placement:nodes/node-3"]

  - end: both
    replaces: [{ step: runs-on-gpu-node, numbered: no }]
    do:
      kubectl: apply -f render.yaml
      files:
        render.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: {job} }
          spec:
            nodeSelector: { gpu: "yes" }
            tolerations: [{ key: gpu, operator: Exists }]
            containers:
              - name: {job}
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    subjects: ["placement:pods/default/{job}", "hide:verdicts", "with:others"]
