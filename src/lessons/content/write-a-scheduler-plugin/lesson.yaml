minutes: 4
number: 23c
topic: extending
after: [how-the-scheduler-chooses]
asks: [change-the-scheduler]
keywords: scheduling framework custom scheduler plugin bin packing MostAllocated extension point SchedulerError 装箱 调度框架
terms: [term-framework, term-weight, term-bin-packing, term-in-go]
commands:
  - kubectl get events --field-selector reason=FailedScheduling
  - git clone https://github.com/kubernetes-sigs/scheduler-plugins
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/
goal:
  - { object: pods/default/cache, has: { status.phase: Running } }
setup:
  - do:
      kubectl: apply -f first.yaml
      files:
        first.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: db }
          spec:
            nodeName: node-1
            containers:
              - name: db
                image: nginx:1.27
                resources: { requests: { cpu: "2" } }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: mail }
          spec:
            nodeName: node-2
            containers:
              - name: mail
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    until: { object: "pods/default/*", has: { status.phase: Running }, count: 2 }
steps:
  - question: what-if
    replaces: [setup]
    subjects: ["placement:nodes", "with:share", "kube-scheduler", "if:nodes/node-1=+1 Pod"]

  - say: loaded
    do:
      terminal: orrery load bin-packing.js
      files: &plugin
        bin-packing.js: |
          export function filter(pod, node) {
            const cpu = node.requested.cpu
              + pod.requests.cpu;
            return cpu <= 0.9 * node.allocatable.cpu;
          }
          export function score(pod, node) {
            const cpu = node.requested.cpu
              + pod.requests.cpu;
            const share = cpu / node.allocatable.cpu;
            return Math.round(100 * share);
          }
          export const weight = 3;
    until: { prints: Loaded scheduler plugin }
    subjects: ["placement:nodes", "with:score", "with:share"]

  - predict: where-web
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
                resources: { requests: { cpu: "1" } }
    until: { object: pods/default/web }
    click: node
    answer: { field: spec.nodeName, of: pods/default/web }
    wrong: { node-3: default-choice }
    subjects: ["placement:pods/default/web", "hide:record", "with:score", "hide:verdicts", "with:share"]

  - say: chosen
    replaces: [scored]
    until: { object: pods/default/web, has: { status.phase: Running } }
    subjects: ["placement:pods/default/web", "hide:record", "with:score", "with:share"]

  - say: the-filter
    subjects: ["placement:nodes", "with:filter", "with:mark=90", "with:share"]

  - check: where-api
    do:
      kubectl: apply -f api.yaml
      files:
        api.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: api }
          spec:
            containers:
              - name: api
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    until: { object: pods/default/api }
    click: node
    answer: { field: spec.nodeName, of: pods/default/api, at: second-best }
    wrong: { node-1: too-full }
    subjects: ["placement:pods/default/api", "hide:record", "with:filter", "with:mark=90", "hide:verdicts", "with:share"]

  - say: second-best
    replaces: [filtered]
    until: { object: pods/default/api, has: { status.phase: Running } }
    subjects: ["placement:pods/default/api", "hide:record", "with:filter", "with:mark=90", "with:share"]

  - break: add-a-bug
    offer:
      - text: bug-button
        terminal: orrery load bin-packing.js
        files:
          bin-packing.js: |
            export function filter(pod, node) {
              const cpu = node.requested.cpu
                + pod.requests.cpu;
              return cpu <= 0.9 * node.allocatable.cpu;
            }
            export function score(pod, node) {
              const cpu = node.requested.cpu
                + pod.requests.cpu;
              const share = cpu / node.allocatable.cpu;
              return Math.round(1000 * share);
            }
            export const weight = 3;
    subjects: ["placement:nodes", "with:score", "with:mark=90", "with:share", "if:plugin=failing"]

  - say: the-bug
    until: { prints: Loaded scheduler plugin }
    subjects: ["placement:nodes", "with:score", "with:mark=90", "with:share"]

  - say: failed
    do:
      kubectl: apply -f cache.yaml
      files:
        cache.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: cache }
          spec:
            containers:
              - name: cache
                image: nginx:1.27
                resources: { requests: { cpu: "1" } }
    until: { state: error, chart: scheduling-cycle, about: pods/default/cache }
    subjects: ["placement:pods/default/cache", "hide:record", "with:score", "with:mark=90", "with:share"]

  - say: fixed
    do:
      terminal: orrery load bin-packing.js
      files: *plugin
    until: { object: pods/default/cache, has: { status.phase: Running } }
    subjects: ["placement:pods/default/cache", "hide:record", "with:score", "with:mark=90", "with:share"]

  - end: in-go
    replaces: [the-cost]
    subjects: ["placement:nodes", "with:filter", "with:score", "with:mark=90", "with:share"]
