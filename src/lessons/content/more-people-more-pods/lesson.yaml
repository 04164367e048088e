minutes: 4
number: 27
exams: [cka/workloads]
after: [it-comes-back]
asks: [target-is-unknown, how-it-counts]
keywords: HorizontalPodAutoscaler HPA metrics-server kubectl top autoscaling
terms: [term-hpa, term-metrics-server, term-utilization, term-stabilization]
commands:
  - kubectl top pods
  - kubectl get hpa --watch
  - kubectl describe hpa shop
  - kubectl get apiservice v1beta1.metrics.k8s.io
docs: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
world: standard+metrics
goal:
  - { object: deployments.apps/default/shop }
steps:
  - question: who-sees-the-load
    view: architecture
    layer: metrics

  - say: one-pod
    do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: registry.k8s.io/hpa-example
                    resources: { requests: { cpu: 200m }, limits: { cpu: 500m } }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: shop }
          spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, nodePort: 30080 }] }
          ---
          apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata: { name: shop }
          spec:
            scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
            minReplicas: 1
            maxReplicas: 10
            metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }]
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 1 } }
    subjects: [horizontalpodautoscalers.autoscaling/default/shop, "field:spec.minReplicas", "field:spec.maxReplicas", "field:spec.metrics.0.resource.target.averageUtilization", "pods/default/shop-*"]

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/", per-second: 10 }
    until: { requests: "200", count: 20 }
    subjects: [clients, "pods/default/shop-*"]

  - say: somebody-looks
    chapter: control
    until: { message: GET, to: "process/*/kube-system/metrics-server-*" }
    view: architecture
    layer: metrics
    subjects: [metrics-server, usage-wires, "pods/kube-system/metrics-server-*~kube-apiserver"]

  - predict: who-writes-the-number
    choose: [metrics-server, kube-scheduler, kube-controller-manager]
    answer: { sender: { message: PUT, about: "*/shop/scale" } }
    wrong: { metrics-server: only-tells, kube-scheduler: only-places }
    view: architecture
    layer: metrics
    subjects: [metrics-server, scheduler, controller-manager]

  - say: more-pods
    until: { object: horizontalpodautoscalers.autoscaling/default/shop, has: { status.desiredReplicas: 4 } }
    xray: { part: kube-controller-manager, about: "controller:horizontalpodautoscaler" }
    subjects: [desired, actual, write]

  - say: they-run
    chapter: start
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 4 }
    subjects: ["pods/default/shop-*"]

  - break: take-its-eyes
    offer:
      - { text: no-metrics, kubectl: "scale deployment metrics-server --replicas=0 --namespace=kube-system" }
    view: architecture
    layer: metrics
    subjects: [metrics-server, usage-wires]

  - say: it-sees-nothing
    until: { object: horizontalpodautoscalers.autoscaling/default/shop, has: { status.conditions.1.status: "False" } }
    subjects: [horizontalpodautoscalers.autoscaling/default/shop, "field:status.conditions.1.type", "field:status.conditions.1.status", "field:status.conditions.1.reason"]

  - check: what-becomes-of-them
    choose:
      - { value: 0, text: none-is-left }
      - { value: 1+, text: they-stay }
    answer: { running: "default/shop-*" }
    wrong: { "0": keeps-what-it-has }
    subjects: [horizontalpodautoscalers.autoscaling/default/shop, "field:status.conditions.1.type", "field:status.conditions.1.status", "field:status.conditions.1.reason"]

  - say: replicas-stay
    numbered: no
    show: { table: horizontalpodautoscalers.autoscaling/default/shop, mark: [unknown] }
    subjects: ["pods/default/shop-*"]

  - end: a-loop-over-numbers

dial:
  values: [30, 50, 70, 100, 150]
  start: 50
  world: standard+fast-metrics
  setup:
    - kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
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
                    image: registry.k8s.io/hpa-example
                    resources: { requests: { cpu: 200m }, limits: { cpu: 500m } }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: shop }
          spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, nodePort: 30080 }] }
    - wait: 60s
  run:
    - kubectl: autoscale deployment shop --min=1 --max=20 --cpu={value}%
    - wait: 15s
    - mark: load
    - { traffic: "http://192.0.2.10:30080/", per-second: 10 }
    - wait: 135s
  every: 5s
  plot:
    - { text: ready, color: app-1, count: { objects: pods/default/*, state: ready } }
    - { text: starting, color: pending, count: { objects: pods/default/*, state: not-ready } }
  figure: { measure: last, count: { objects: deployments.apps/default/shop, sum: spec.replicas } }
