minutes: 3
number: 23
topic: scheduling
exams: [cka/workloads]
after: [fits-nowhere]
asks: [why-was-mine-ended, first-in-the-queue]
keywords: PriorityClass preemption priority Preempted nominatedNodeName
terms: [term-priority-class, term-preemption, term-victim, term-nominated-node]
commands:
  - kubectl get priorityclasses
  - kubectl get events -A --field-selector reason=Preempted
  - kubectl explain priorityclass.preemptionPolicy
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
renamed:
  urgent: { now: urgent-1, was: alarm }
  another: { now: urgent-2, was: second }
  last: { now: urgent-3, was: third }
goal:
  - { object: "pods/default/report-*", has: { status.phase: Running } }
  - { object: "pods/default/shop-*", has: { status.phase: Running } }
setup:
  - do:
      kubectl: apply -f full.yaml
      files:
        full.yaml: |
          apiVersion: scheduling.k8s.io/v1
          kind: PriorityClass
          metadata: { name: low }
          value: 10
          ---
          apiVersion: scheduling.k8s.io/v1
          kind: PriorityClass
          metadata: { name: middle }
          value: 100
          ---
          apiVersion: scheduling.k8s.io/v1
          kind: PriorityClass
          metadata: { name: high }
          value: 1000
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: report }
          spec:
            selector: { matchLabels: { app: report } }
            template:
              metadata: { labels: { app: report } }
              spec:
                priorityClassName: low
                containers: [{ name: report, image: "nginx:1.27", resources: { requests: { cpu: "3" } } }]
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                priorityClassName: middle
                containers: [{ name: shop, image: "nginx:1.27", resources: { requests: { cpu: "3" } } }]
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: checkout }
          spec:
            selector: { matchLabels: { app: checkout } }
            template:
              metadata: { labels: { app: checkout } }
              spec:
                priorityClassName: high
                containers: [{ name: checkout, image: "nginx:1.27", resources: { requests: { cpu: "3" } } }]
    until: { object: "pods/default/*", has: { status.phase: Running }, count: 3 }
  - do:
      kubectl: apply -f alarm.yaml
      files:
        alarm.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: {urgent} }
          spec:
            priorityClassName: high
            containers: [{ name: {urgent}, image: "nginx:1.27", resources: { requests: { cpu: "3" } } }]
    until: { object: "pods/default/{urgent}" }
steps:
  - question: may-it-push
    replaces: [three-ranks, { step: priority-classes, numbered: no }]
    subjects: ["placement:nodes", "with:classes", "if:queue=requests.cpu: 3"]

  - predict: who-has-to-go
    chapter: choose
    choose: [report, shop, checkout]
    answer: { field: metadata.labels.app, of: "pods/default/{victim}", at: it-is-ended }
    wrong: { checkout: higher-stays, shop: lowest-first }
    subjects: ["placement:pods/default/{urgent}", "hide:verdicts"]

  - say: no-room
    until: { state: PostFilter, chart: scheduling-cycle, about: "pods/default/{urgent}" }
    subjects: ["placement:pods/default/{urgent}"]

  - say: it-is-ended
    until: { object: "pods/default/*", has: { metadata.deletionTimestamp: "*" } }
    names: { victim: metadata.name, node: spec.nodeName }
    subjects: ["placement:pods/default/{urgent}", "hide:nomination"]

  - say: place-is-kept
    until: { object: "pods/default/{urgent}", has: { status.nominatedNodeName: "*" } }
    subjects: ["placement:pods/default/{urgent}"]

  - say: it-runs
    replaces: [next-in-line]
    chapter: start
    until: { object: "pods/default/{urgent}", has: { status.phase: Running } }
    subjects: ["placement:pods/default/{urgent}", "hide:verdicts", "with:new"]

  - break: one-more
    chapter: choose
    offer:
      - text: second-alarm
        kubectl: apply -f second.yaml
        files:
          second.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: { name: {another} }
            spec:
              priorityClassName: high
              containers: [{ name: {another}, image: "nginx:1.27", resources: { requests: { cpu: "3" } } }]
    subjects: ["placement:nodes", "with:classes", "pods/default/shop-*", "pods/default/checkout-*", "with:new"]

  - say: shop-goes-too
    chapter: start
    until: { object: "pods/default/{another}", has: { status.phase: Running } }
    subjects: ["placement:pods/default/{another}", "hide:verdicts", "with:new"]

  - check: and-a-third
    chapter: choose
    do:
      kubectl: apply -f third.yaml
      files:
        third.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: {last} }
          spec:
            priorityClassName: high
            containers: [{ name: {last}, image: "nginx:1.27", resources: { requests: { cpu: "3" } } }]
    until: { object: "pods/default/{last}" }
    choose:
      - { value: Running, text: checkout-goes }
      - { value: Pending, text: it-waits }
    answer: { field: status.phase, of: "pods/default/{last}", at: equals-do-not-push }
    wrong: { Running: only-lower }
    subjects: ["placement:pods/default/{last}", "hide:verdicts"]

  - say: equals-do-not-push
    until: { object: "events*/default/{last}.*", has: { reason: FailedScheduling } }
    subjects: ["placement:pods/default/{last}"]

  - say: running-again
    numbered: no
    do: { kubectl: "delete pod {last} {another} {urgent} --wait=false" }
    until: { object: "pods/default/report-*", has: { status.phase: Running } }
    wait: 1s
    subjects: ["placement:nodes", "with:classes", "pods/default/report-*", "pods/default/shop-*", "with:new"]

  - end: room-again
    subjects: ["recall:it-is-ended"]
