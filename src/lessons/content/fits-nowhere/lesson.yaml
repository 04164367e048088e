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
setup:
  - do:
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
steps:
  - question: when-is-full
    replaces: [filled]
    subjects: ["placement:deployments.apps/default/db", "with:usage"]

  - predict: where-does-it-go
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
                resources: { requests: { cpu: "2" } }
    until: { object: pods/default/web }
    choose:
      - { value: Running, text: it-runs }
      - { value: Pending, text: it-waits }
      - { value: Failed, text: it-fails }
    answer: { field: status.phase, of: pods/default/web, at: no-place }
    wrong: { Running: M07 }
    subjects: ["placement:pods/default/web", "with:usage", "hide:verdicts"]

  - say: no-place
    until: { state: unschedulable, chart: scheduling-cycle, about: pods/default/web }
    subjects: ["placement:pods/default/web", "with:usage"]

  - say: it-says-why
    until: { object: "events*/default/web.*", has: { reason: FailedScheduling } }
    subjects: ["placement:pods/default/web", "with:usage", "with:event", "hide:record"]

  - break: make-room
    offer:
      - { text: take-one-away, kubectl: "scale deployment db --replicas=2" }
    subjects: ["placement:deployments.apps/default/db", "with:usage", kube-scheduler]

  - say: there-is-room
    until: { object: pods/default/web, has: { status.phase: Running } }
    names: { node: spec.nodeName }
    subjects: ["placement:pods/default/web", "with:usage"]

  - check: and-the-third
    do: { kubectl: "scale deployment db --replicas=3" }
    until: { object: "pods/default/db-*", has: { status.phase: Pending } }
    names: { third: metadata.name }
    choose:
      - { value: Running, text: it-runs }
      - { value: Pending, text: it-waits }
    answer: { field: status.phase, of: "pods/default/{third}", at: it-waits-now }
    wrong: { Running: M31 }
    subjects: ["placement:pods/default/{third}", "with:usage", "hide:verdicts"]

  - say: it-waits-now
    until: { state: unschedulable, chart: scheduling-cycle, about: "pods/default/{third}" }
    subjects: ["placement:pods/default/{third}", "with:usage"]

  - end: full-is-what-was-asked
    subjects: ["recall:no-place"]
