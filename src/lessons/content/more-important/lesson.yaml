minutes: 3
number: 23
exams: [cka/workloads]
after: [fits-nowhere]
asks: [why-was-mine-ended, first-in-the-queue]
keywords: PriorityClass preemption priority Preempted nominatedNodeName
goal:
  - { object: "pods/default/report-*", has: { status.phase: Running } }
  - { object: "pods/default/shop-*", has: { status.phase: Running } }
steps:
  - question: may-it-push

  - say: three-ranks
    do:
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
    lights: ["pods/default/*"]

  - predict: who-has-to-go
    chapter: choose
    choose: [report, shop, checkout]
    answer: { field: metadata.labels.app, of: "pods/default/{victim}", at: it-is-ended }
    wrong: { checkout: higher-stays, shop: lowest-first }
    lights: ["pods/default/*"]

  - say: no-room
    do:
      kubectl: apply -f alarm.yaml
      files:
        alarm.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: alarm }
          spec:
            priorityClassName: high
            containers: [{ name: alarm, image: "nginx:1.27", resources: { requests: { cpu: "3" } } }]
    until: { state: PostFilter, chart: scheduling-cycle, about: pods/default/alarm }

  - say: it-is-ended
    until: { object: "pods/default/*", has: { metadata.deletionTimestamp: "*" } }
    names: { victim: metadata.name, node: spec.nodeName }
    lights: ["kube-scheduler/cp-1"]

  - say: place-is-kept
    until: { object: pods/default/alarm, has: { status.nominatedNodeName: "*" } }

  - say: it-runs
    chapter: start
    until: { object: pods/default/alarm, has: { status.phase: Running } }

  - say: next-in-line
    chapter: choose
    until: { object: "pods/default/report-*", has: { status.phase: Pending } }
    lights: ["pods/default/report-*"]

  - break: one-more
    offer:
      - text: second-alarm
        kubectl: apply -f second.yaml
        files:
          second.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: { name: second }
            spec:
              priorityClassName: high
              containers: [{ name: second, image: "nginx:1.27", resources: { requests: { cpu: "3" } } }]

  - say: shop-goes-too
    chapter: start
    until: { object: pods/default/second, has: { status.phase: Running } }

  - check: and-a-third
    chapter: choose
    choose:
      - { value: Running, text: checkout-goes }
      - { value: Pending, text: it-waits }
    answer: { field: status.phase, of: pods/default/third, at: equals-do-not-push }
    wrong: { Running: only-lower }

  - say: equals-do-not-push
    do:
      kubectl: apply -f third.yaml
      files:
        third.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: third }
          spec:
            priorityClassName: high
            containers: [{ name: third, image: "nginx:1.27", resources: { requests: { cpu: "3" } } }]
    until: { state: unschedulable, chart: scheduling-cycle, about: pods/default/third }

  - end: room-again
    do: { kubectl: "delete pod third second alarm --wait=false" }
