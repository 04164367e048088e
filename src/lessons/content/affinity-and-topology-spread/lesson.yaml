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
setup:
  - do:
      terminal: >-
        kubectl label node node-1 node-2 topology.kubernetes.io/zone=zone-a;
        kubectl label node node-3 topology.kubernetes.io/zone=zone-b;
        kubectl get nodes -L topology.kubernetes.io/zone
    until: { prints: zone-b }
  - do:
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
steps:
  - question: where-replicas-run
    replaces: [zones]
    subjects: ["placement:nodes"]

  - say: node-affinity
    chapter: choose
    subjects: ["placement:pods/default/backup", "with:verdicts"]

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
    subjects: ["placement:deployments.apps/default/cache", "hide:deleted"]

  - predict: fourth-replica
    do: { kubectl: "scale deployment cache --replicas=4" }
    until: { object: "pods/default/cache-*", has: { status.phase: Pending } }
    names: { fourth: metadata.name }
    choose:
      - { value: Running, text: shares-a-node }
      - { value: Pending, text: stays-pending }
    answer: { field: status.phase, of: "pods/default/{fourth}", at: no-fourth-node }
    wrong: { Running: required-is-a-filter }
    subjects: ["placement:deployments.apps/default/cache", "hide:verdicts", "hide:deleted"]

  - say: no-fourth-node
    until: { state: unschedulable, chart: scheduling-cycle, about: "pods/default/{fourth}" }
    subjects: ["placement:pods/default/{fourth}"]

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
    wait: 2s
    subjects: ["placement:deployments.apps/default/web", "hide:deleted"]

  - predict: how-many-on-node-3
    choose: [1, 2, 3]
    answer: { count: "pods/default/web-*", has: { spec.nodeName: node-3 }, at: three-per-zone }
    wrong: { "1": skew-too-large, "2": zones-not-nodes }
    subjects: ["placement:deployments.apps/default/web", "hide:limit", nodes/node-3, "if:deployments.apps/default/web=replicas: 6"]

  - say: three-per-zone
    do: { kubectl: "scale deployment web --replicas=6" }
    until: { object: deployments.apps/default/web, has: { status.readyReplicas: 6 } }
    subjects: ["placement:deployments.apps/default/web", "hide:limit"]

  - break: block-a-zone
    offer:
      - { text: cordon-node-3, kubectl: "cordon node-3" }
    subjects: ["placement:deployments.apps/default/web", "hide:limit", nodes/node-3, "if:nodes/node-3=kubectl cordon"]

  - check: scale-to-eight
    replaces: [cordoned]
    until: { object: nodes/node-3, has: { spec.unschedulable: true } }
    choose: [6, 7, 8]
    answer: { field: status.readyReplicas, of: deployments.apps/default/web, at: skew-limit }
    wrong: { "6": one-is-allowed, "8": zone-still-counts }
    subjects: ["placement:deployments.apps/default/web", "hide:limit", "if:deployments.apps/default/web=replicas: 8"]

  - say: skew-limit
    do: { kubectl: "scale deployment web --replicas=8" }
    until: { object: deployments.apps/default/web, has: { status.readyReplicas: 7 } }
    subjects: ["placement:deployments.apps/default/web", "kube-scheduler"]

  - end: required-or-preferred
    subjects: ["placement:deployments.apps/default/web", "kube-scheduler"]

dial:
  values: [1, 2, 3, 4]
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
            replicas: 3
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
    - kubectl: rollout status deployment/web
    - kubectl: cordon node-3
  run:
    - kubectl: scale deployment web --replicas=8
    - wait: 10s
  subjects: ["placement:deployments.apps/default/web", kube-scheduler]
