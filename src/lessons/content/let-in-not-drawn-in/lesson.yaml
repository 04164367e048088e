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
steps:
  - question: how-do-they-get-there

  - say: before
    do:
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
    subjects: ["pods/default/{old}", "pods/default/shop-*"]

  - say: closed-to-others
    do: { kubectl: "taint nodes node-3 gpu=yes:NoSchedule" }
    until: { object: nodes/node-3, has: { spec.taints.0.key: gpu } }
    subjects: [taints, "pods/default/{old}"]

  - predict: where-does-it-go
    chapter: choose
    click: node
    answer: { field: spec.nodeName, of: "pods/default/{tolerating}", at: it-went }
    wrong: { node-3: M08 }
    subjects: [taints]

  - say: it-went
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
    until: { object: "pods/default/{tolerating}", has: { status.phase: Running } }
    names: { node: spec.nodeName }
    subjects: ["pods/default/{tolerating}", taints, verdicts]

  - try: mark-it
    numbered: no
    hints: 3
    solution: { kubectl: "label node node-3 gpu=yes" }
    subjects: [nodes/node-3, taints]

  - say: a-label-draws
    until: { object: nodes/node-3, has: { metadata.labels.gpu: "yes" } }
    subjects: [labels, taints]

  - check: only-the-wish
    choose:
      - { value: Running, text: runs-there }
      - { value: Pending, text: it-waits }
    answer: { field: status.phase, of: "pods/default/{selecting}", at: not-let-in }
    wrong: { Running: both-needed }
    subjects: [labels, taints]

  - say: not-let-in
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
    until: { state: unschedulable, chart: scheduling-cycle, about: "pods/default/{selecting}" }
    subjects: ["pods/default/{selecting}", labels, taints, verdicts]

  - break: everybody-out
    chapter: control
    offer:
      - { text: harder-taint, kubectl: "taint nodes node-3 repair=now:NoExecute" }
    subjects: ["pods/default/{old}", labels, taints]

  - say: put-out
    until: { object: "pods/default/{old}", has: { metadata.deletionTimestamp: "*" } }
    subjects: ["pods/default/{old}", kube-controller-manager, taints]

  - say: open-again
    do: { kubectl: "taint nodes node-3 repair-" }
    until: { prints: untainted }
    subjects: [labels, taints]

  - say: needs-both
    numbered: no
    until: { gone: "pods/default/{old}" }
    subjects: ["pods/default/{tolerating}", "pods/default/{selecting}", labels, taints]

  - say: runs-on-gpu-node
    numbered: no
    chapter: choose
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
    until: { object: "pods/default/{job}", has: { status.phase: Running } }
    subjects: ["pods/default/{job}", labels, taints]

  - end: both
