minutes: 5
number: 21b
topic: nodes
exams: [cka/workloads, cka/troubleshooting, ckad/configuration]
after: [how-the-scheduler-chooses]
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
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
  - { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
setup:
  - do:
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
    wait: 200ms
steps:
  - question: too-much-memory
    replaces: [request-and-limit]
    subjects: ["memory:nodes/node-1", "with:growth"]

  - predict: above-request
    chapter: start
    choose:
      - { value: "0", text: keeps-running }
      - { value: "1+", text: is-killed }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/cache, at: request-is-no-cap }
    wrong: { "1+": not-a-cap }
    subjects: ["memory:nodes/node-1", "if:demand:default/cache/app"]

  - say: request-is-no-cap
    replaces: [requests-add-up]
    do: { terminal: "sleep 15; kubectl get pod cache" }
    until: { prints: Running }
    subjects: ["memory:nodes/node-1", "with:excess"]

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
    subjects: ["memory:nodes/node-1", "with:next=big-cache,250Mi,100Mi,200Mi"]

  - check: above-limit
    number: 6
    choose:
      - { value: "1+", text: is-restarted }
      - { value: "0", text: pod-fails }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/big-cache, at: oom-killed }
    wrong: { "0": hard-limit }
    subjects: ["memory:nodes/node-1", "with:needs"]
    until: { object: pods/default/big-cache, has: { spec.nodeName: node-1 } }
    wait: 200ms

  - say: oom-killed
    replaces: [crash-loop]
    until:
      object: pods/default/big-cache
      has: { status.containerStatuses.0.restartCount: 2, status.containerStatuses.0.state.waiting.reason: CrashLoopBackOff }
    subjects: ["memory:nodes/node-1"]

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
    subjects: ["memory:nodes/node-1", "with:next=no-limit,8000Mi", "with:folded-crashes"]

  - say: memory-pressure
    until: { message: StopContainer, about: "*default/no-limit*" }
    subjects: ["memory:nodes/node-1", "with:folded-crashes"]

  - say: evicted
    replaces: [after-eviction]
    do: { terminal: "sleep 5; kubectl get pod no-limit" }
    until: { prints: no-limit }
    subjects: ["memory:nodes/node-1", "with:folded-crashes", "with:excess"]

  - say: summary
    chapter: end
    subjects: ["memory:nodes/node-1"]

  - say: back-to-your-app
    added: yes
    do:
      kubectl: "delete pods --all --now; sleep 330; kubectl apply -f shop.yaml"
      files: { shop.yaml: "@course-app before 8" }
    until: { object: "pods/default/db-*", has: { status.containerStatuses.0.ready: true } }
    names: { before: spec.nodeName }
    wait: 15s
    subjects: ["memory:nodes/{before}", "with:worst-case=db"]

  - try: limit-the-db
    hints: 1
    manifest:
      file: shop.yaml
      object: Deployment/db
      blanks: [spec.template.spec.containers.0.resources.requests.memory, spec.template.spec.containers.0.resources.limits.memory]
    solution:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app after 8" }
    checks:
      - { text: reserves, object: deployments.apps/default/db, has: { spec.template.spec.containers.0.resources.requests.memory: 64Mi } }
      - { text: is-capped, object: deployments.apps/default/db, has: { spec.template.spec.containers.0.resources.limits.memory: 128Mi }, ready: yes }

  - say: capped
    added: yes
    until: { object: "pods/default/db-*", has: { spec.containers.0.resources.limits.memory: 128Mi, status.containerStatuses.0.ready: true }, count: 1 }
    names: { after: spec.nodeName }
    wait: 1s

  - say: under-the-limit
    wait: 15s
    subjects: ["memory:nodes/{after}", "with:worst-case=db"]

  - end: your-app
    app: shop.yaml

dial:
  step: summary
  values: [128Mi, 256Mi, 384Mi, 512Mi]
  start: 256Mi
  run:
    - kubectl: apply -f pods.yaml
      files:
        pods.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: small, annotations: { kube-orrery/colour: "6" } }
          spec:
            nodeName: node-1
            containers:
              - name: app
                image: polinux/stress
                command: [stress, --vm, "1", --vm-bytes, 100M]
                resources: { requests: { memory: 60Mi }, limits: { memory: {value} } }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: medium, annotations: { kube-orrery/colour: "7" } }
          spec:
            nodeName: node-1
            containers:
              - name: app
                image: polinux/stress
                command: [stress, --vm, "1", --vm-bytes, 200M]
                resources: { requests: { memory: 60Mi }, limits: { memory: {value} } }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: large, annotations: { kube-orrery/colour: "8" } }
          spec:
            nodeName: node-1
            containers:
              - name: app
                image: polinux/stress
                command: [stress, --vm, "1", --vm-bytes, 400M]
                resources: { requests: { memory: 60Mi }, limits: { memory: {value} } }
    - wait: 30s
  subjects: ["memory:nodes/node-1", "with:needs"]
