minutes: 5
number: 22b
topic: scheduling
exams: [cka/workloads]
after: [let-in-not-drawn-in]
asks: [replicas-on-different-nodes, spread-across-zones]
keywords: nodeAffinity podAntiAffinity anti-affinity topologySpreadConstraints topologyKey maxSkew zone
terms: [term-node-affinity, term-anti-affinity, term-topology-key, term-max-skew]
commands:
  - kubectl get nodes -L topology.kubernetes.io/zone
  - kubectl explain pod.spec.affinity
  - kubectl explain pod.spec.topologySpreadConstraints
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
goal:
  - { object: "pods/default/web-*", has: { status.phase: Running }, count: 7 }
steps:
  - question: where-replicas-run

  - say: zones
    do:
      terminal: >-
        kubectl label node node-1 node-2 topology.kubernetes.io/zone=zone-a;
        kubectl label node node-3 topology.kubernetes.io/zone=zone-b;
        kubectl get nodes -L topology.kubernetes.io/zone
    until: { prints: zone-b }
    subjects: [zones]

  - say: node-affinity
    chapter: choose
    do:
      kubectl: apply -f backup.yaml
      files:
        backup.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: backup }
          spec:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                    - matchExpressions:
                        - { key: topology.kubernetes.io/zone, operator: In, values: [zone-b] }
            containers: [{ name: backup, image: "nginx:1.27" }]
    until: { object: pods/default/backup, has: { status.phase: Running } }
    show: { yaml: pods/default/backup, mark: [spec.affinity.nodeAffinity, spec.nodeName] }
    subjects: [pods/default/backup, zones]

  - say: anti-affinity
    do:
      kubectl: delete pod backup --wait=false; kubectl apply -f cache.yaml
      files:
        cache.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: cache }
          spec:
            replicas: 3
            selector: { matchLabels: { app: cache } }
            template:
              metadata: { labels: { app: cache } }
              spec:
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      - labelSelector: { matchLabels: { app: cache } }
                        topologyKey: kubernetes.io/hostname
                containers: [{ name: cache, image: "redis:7" }]
    until: { object: deployments.apps/default/cache, has: { status.readyReplicas: 3 } }
    show: { yaml: "pods/default/cache-*", mark: [spec.affinity.podAntiAffinity] }

  - predict: fourth-replica
    choose:
      - { value: Running, text: shares-a-node }
      - { value: Pending, text: stays-pending }
    answer: { field: status.phase, of: "pods/default/{fourth}", at: no-fourth-node }
    wrong: { Running: required-is-a-filter }
    subjects: ["pods/default/cache-*"]

  - say: no-fourth-node
    do: { kubectl: "scale deployment cache --replicas=4" }
    until: { state: unschedulable, chart: scheduling-cycle, about: "pods/default/cache-*" }
    names: { fourth: metadata.name }
    subjects: ["pods/default/cache-*", verdicts]

  - say: spread-constraint
    do:
      kubectl: delete deployment cache; kubectl apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                topologySpreadConstraints:
                  - maxSkew: 1
                    topologyKey: topology.kubernetes.io/zone
                    whenUnsatisfiable: DoNotSchedule
                    labelSelector: { matchLabels: { app: web } }
                containers: [{ name: web, image: "nginx:1.27" }]
    until: { object: deployments.apps/default/web, has: { status.readyReplicas: 1 } }
    show: { yaml: "pods/default/web-*", mark: [spec.topologySpreadConstraints] }
    subjects: ["pods/default/web-*", zones]

  - predict: how-many-on-node-3
    choose: [1, 2, 3]
    answer: { count: "pods/default/web-*", has: { spec.nodeName: node-3 }, at: three-per-zone }
    wrong: { "1": skew-too-large, "2": zones-not-nodes }
    subjects: [nodes/node-3, zones]

  - say: three-per-zone
    do: { kubectl: "scale deployment web --replicas=6" }
    until: { object: deployments.apps/default/web, has: { status.readyReplicas: 6 } }
    subjects: ["pods/default/web-*", zones]

  - break: block-a-zone
    offer:
      - { text: cordon-node-3, kubectl: "cordon node-3" }
    subjects: ["pods/default/web-*", zones]

  - say: cordoned
    until: { object: nodes/node-3, has: { spec.unschedulable: true } }
    subjects: ["pods/default/web-*", zones]

  - check: scale-to-eight
    choose: [6, 7, 8]
    answer: { field: status.readyReplicas, of: deployments.apps/default/web, at: skew-limit }
    wrong: { "6": one-is-allowed, "8": zone-still-counts }
    subjects: ["pods/default/web-*", zones]

  - say: skew-limit
    do: { kubectl: "scale deployment web --replicas=8" }
    until: { object: deployments.apps/default/web, has: { status.readyReplicas: 7 } }
    subjects: ["pods/default/web-*", verdicts]

  - end: required-or-preferred

dial:
  values: [1, 2, 3, 4, 5, 6]
  setup:
    - kubectl: label node node-1 node-2 topology.kubernetes.io/zone=zone-a
    - kubectl: label node node-3 topology.kubernetes.io/zone=zone-b
    - kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            replicas: 0
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                topologySpreadConstraints:
                  - maxSkew: {value}
                    topologyKey: topology.kubernetes.io/zone
                    whenUnsatisfiable: DoNotSchedule
                    labelSelector: { matchLabels: { app: web } }
                containers:
                  - name: web
                    image: nginx:1.27
    - kubectl: run web --image=nginx:1.27 --labels=app=web --overrides='{"spec":{"nodeName":"node-3"}}'
    - kubectl: cordon node-3
  run:
    - wait: 5s
    - kubectl: scale deployment web --replicas=1
    - wait: 5s
    - kubectl: scale deployment web --replicas=2
    - wait: 5s
    - kubectl: scale deployment web --replicas=3
    - wait: 5s
    - kubectl: scale deployment web --replicas=4
    - wait: 5s
    - kubectl: scale deployment web --replicas=5
    - wait: 5s
    - kubectl: scale deployment web --replicas=6
    - wait: 5s
    - kubectl: scale deployment web --replicas=7
    - wait: 5s
  every: 5s
  plot:
    - { text: zone-b, color: app-2, count: { objects: pods/default/*, has: { spec.nodeName: node-3 } } }
    - { text: zone-a, color: app-1, count: { objects: pods/default/*, has: { spec.nodeName: [node-1, node-2] } } }
    - { text: pending, color: warning, count: &pending { objects: pods/default/*, has: { "status.conditions[*].reason": Unschedulable } } }
  figure: { measure: last, count: *pending }
