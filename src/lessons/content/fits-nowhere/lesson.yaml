minutes: 2
number: 21
topic: scheduling
exams: [cka/workloads, cka/troubleshooting, ckad/configuration]
after: [how-the-scheduler-chooses]
asks: [idle-yet-insufficient, stuck-in-pending]
keywords: Pending FailedScheduling Insufficient cpu requests
terms: [term-request, term-allocatable, term-pending, term-failed-scheduling]
commands:
  - kubectl get pods -A --field-selector status.phase=Pending
  - kubectl get events --field-selector reason=FailedScheduling
  - kubectl describe nodes
  - kubectl top nodes
docs: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
goal:
  - { object: pods/default/web, has: { status.phase: Running } }
steps:
  - question: when-is-full

  - say: filled
    do:
      kubectl: apply -f db.yaml
      files:
        db.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: db
          spec:
            replicas: 3
            selector: { matchLabels: { app: db } }
            template:
              metadata: { labels: { app: db } }
              spec:
                containers:
                  - name: db
                    image: redis:7
                    resources: { requests: { cpu: "3" } }
    until: { object: "pods/default/db-*", has: { status.phase: Running }, count: 3 }
    subjects: ["pods/default/db-*", free-cpu]

  - predict: where-does-it-go
    chapter: choose
    choose:
      - { value: Running, text: it-runs }
      - { value: Pending, text: it-waits }
      - { value: Failed, text: it-fails }
    answer: { field: status.phase, of: pods/default/web, at: no-place }
    wrong: { Running: M07 }
    subjects: [free-cpu]

  - say: no-place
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
                resources: { requests: { cpu: "2" } }
    until: { state: unschedulable, chart: scheduling-cycle, about: pods/default/web }
    subjects: ["scheduling:unschedulable", pods/default/web]

  - say: it-says-why
    until: { object: "events*/default/web.*", has: { reason: FailedScheduling } }
    show: { events: pods/default/web, mark: [Insufficient cpu] }

  - break: make-room
    offer:
      - { text: take-one-away, kubectl: "scale deployment db --replicas=2" }
    subjects: [pods/default/web, "pods/default/db-*"]

  - say: there-is-room
    until: { object: pods/default/web, has: { status.phase: Running } }
    names: { node: spec.nodeName }
    subjects: [pods/default/web]

  - check: and-the-third
    choose:
      - { value: Running, text: it-runs }
      - { value: Pending, text: it-waits }
    answer: { field: status.phase, of: "pods/default/{third}", at: it-waits-now }
    wrong: { Running: M31 }
    subjects: [free-cpu]

  - say: it-waits-now
    do: { kubectl: "scale deployment db --replicas=3" }
    until: { state: unschedulable, chart: scheduling-cycle, about: "pods/default/db-*" }
    names: { third: metadata.name }
    subjects: ["scheduling:unschedulable", "pods/default/{third}"]

  - end: full-is-what-was-asked
