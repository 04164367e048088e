minutes: 4
number: 21b
exams: [cka/workloads, cka/troubleshooting, ckad/configuration]
after: [restart-or-replace, fits-nowhere]
asks: [why-oom-killed, request-or-limit]
keywords: OOMKilled OOM 137 out of memory limits QoS Burstable BestEffort Evicted MemoryPressure 内存不足
terms: [term-request, term-limit, term-oom, term-qos]
commands:
  - kubectl describe pod POD
  - kubectl describe node NODE
  - kubectl top pods --containers
  - kubectl get pod POD -o jsonpath='{.status.qosClass}'
docs: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
goal:
  - { object: pods/default/cache, has: { status.phase: Running } }
  - { object: pods/default/no-limit, has: { status.reason: Evicted } }
steps:
  - question: too-much-memory
    subjects: [nodes/node-1]

  - say: request-and-limit
    do:
      kubectl: apply -f cache.yaml
      files:
        cache.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: cache }
          spec:
            nodeSelector: { kubernetes.io/hostname: node-1 }
            containers:
              - name: app
                image: polinux/stress
                command: [stress, --vm, "1", --vm-bytes, 150M]
                resources:
                  requests: { memory: 100Mi }
                  limits: { memory: 200Mi }
    until: { object: pods/default/cache }
    subjects: [pods/default/cache, "field:spec.containers.0.resources.requests", "field:spec.containers.0.resources.limits"]

  - predict: above-request
    chapter: start
    choose:
      - { value: "0", text: keeps-running }
      - { value: "1+", text: is-killed }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/cache, at: request-is-no-cap }
    wrong: { "1+": not-a-cap }
    subjects: [pods/default/cache, "field:spec.containers.0.resources.requests", "field:spec.containers.0.resources.limits"]

  - say: request-is-no-cap
    do: { terminal: "sleep 15; kubectl get pod cache" }
    until: { prints: Running }
    xray: { part: kubelet, view: memory, about: pods/default/cache }
    subjects: [usage, request]

  - say: requests-add-up
    do: { kubectl: "describe node node-1" }
    until: { prints: Allocated resources }
    xray: { part: kubelet, view: memory, about: pods/default/cache }
    subjects: [node-requests]

  - predict: above-limit
    choose:
      - { value: "1+", text: is-restarted }
      - { value: "0", text: pod-fails }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/big-cache, at: crash-loop }
    wrong: { "0": hard-limit }
    xray: { part: kubelet, view: memory, about: pods/default/cache }
    subjects: [limit]

  - break: exceed-limit
    offer:
      - text: run-big-cache
        kubectl: apply -f big-cache.yaml
        files:
          big-cache.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: { name: big-cache }
            spec:
              nodeSelector: { kubernetes.io/hostname: node-1 }
              containers:
                - name: app
                  image: polinux/stress
                  command: [stress, --vm, "1", --vm-bytes, 250M]
                  resources:
                    requests: { memory: 100Mi }
                    limits: { memory: 200Mi }
    xray: { part: kubelet, view: memory, about: pods/default/cache }
    subjects: [limit]

  - say: oom-killed
    until: { object: pods/default/big-cache, has: { status.containerStatuses.0.state.terminated.reason: OOMKilled } }
    xray: { part: kubelet, view: memory, about: pods/default/big-cache }
    subjects: [oom-killed, limit]

  - say: crash-loop
    until: { object: pods/default/big-cache, has: { status.containerStatuses.0.state.waiting.reason: CrashLoopBackOff } }
    subjects: [pods/default/big-cache, "field:status.containerStatuses.0.lastState.terminated.reason", "field:status.containerStatuses.0.lastState.terminated.exitCode", "field:status.containerStatuses.0.restartCount"]

  - break: fill-node
    offer:
      - text: run-no-limit
        kubectl: apply -f no-limit.yaml
        files:
          no-limit.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: { name: no-limit }
            spec:
              nodeSelector: { kubernetes.io/hostname: node-1 }
              containers:
                - name: app
                  image: polinux/stress
                  command: [stress, --vm, "1", --vm-bytes, 8000M]
    xray: { part: kubelet, view: memory, about: pods/default/cache }
    subjects: [node-usage]

  - say: memory-pressure
    until: { message: StopContainer, about: "*default/no-limit*" }
    xray: { part: kubelet, view: memory, about: pods/default/no-limit }
    subjects: [node-usage, memory-pressure]

  - say: evicted
    do: { terminal: "sleep 5; kubectl get pod no-limit" }
    until: { prints: no-limit }
    subjects: [pods/default/no-limit, "field:status.reason", "field:status.qosClass"]

  - check: after-eviction
    choose: [Running, Pending, Failed]
    answer: { field: status.phase, of: pods/default/no-limit }
    wrong: { Running: not-restarted, Pending: not-rescheduled }
    subjects: [pods/default/no-limit, "field:status.reason", "field:status.qosClass"]

  - end: summary

dial:
  values: [64Mi, 128Mi, 256Mi, 512Mi]
  start: 128Mi
  run:
    - kubectl: apply -f pods.yaml
      files:
        pods.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: uses-100 }
          spec:
            containers:
              - name: app
                image: polinux/stress
                command: [stress, --vm, "1", --vm-bytes, 100M]
                resources: { limits: { memory: {value} } }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: uses-200 }
          spec:
            containers:
              - name: app
                image: polinux/stress
                command: [stress, --vm, "1", --vm-bytes, 200M]
                resources: { limits: { memory: {value} } }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: uses-400 }
          spec:
            containers:
              - name: app
                image: polinux/stress
                command: [stress, --vm, "1", --vm-bytes, 400M]
                resources: { limits: { memory: {value} } }
    - wait: 120s
  every: 3s
  plot:
    - { text: running, color: app-2, count: { objects: pods/default/*, state: ready } }
    - { text: down, color: warning, count: { objects: pods/default/*, state: not-ready } }
    - { text: restarts, color: failed, count: &restarts { objects: pods/default/*, sum: "status.containerStatuses[0].restartCount" } }
  figure: { measure: last, count: *restarts }
