minutes: 5
number: 27
topic: workloads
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
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
  - { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
  - { object: horizontalpodautoscalers.autoscaling/default/shop }
setup:
  - do:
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
  - until: { object: horizontalpodautoscalers.autoscaling/default/shop, has: { status.conditions.1.status: "True" } }
steps:
  - question: who-sees-the-load
    replaces: [one-pod]
    subjects: ["autoscaler:horizontalpodautoscalers.autoscaling/default/shop", "hide:formula", "with:growth"]

  - predict: more-or-bigger
    numbered: no
    replaces: [people-come, somebody-looks, who-writes-the-number]
    choose: [{ value: 2+, text: more-of-them }, { value: 1, text: bigger-one }]
    answer: { field: spec.replicas, of: deployments.apps/default/shop, at: more-pods }
    wrong: { "1": that-is-vertical }
    subjects: ["autoscaler:horizontalpodautoscalers.autoscaling/default/shop", "hide:formula"]
    do: { traffic: "http://192.0.2.10:30080/", per-second: 10 }
    until: { object: horizontalpodautoscalers.autoscaling/default/shop, has: { status.desiredReplicas: 4 } }

  - say: more-pods
    until: { object: "pods/default/shop-*", count: 4 }
    wait: 8s
    subjects: ["autoscaler:horizontalpodautoscalers.autoscaling/default/shop"]

  - say: they-run
    chapter: start
    wait: 130s
    subjects: ["autoscaler:horizontalpodautoscalers.autoscaling/default/shop"]

  - break: take-its-eyes
    offer:
      - { text: no-metrics, kubectl: "scale deployment metrics-server --replicas=0 --namespace=kube-system" }
    subjects: ["autoscaler:horizontalpodautoscalers.autoscaling/default/shop", "hide:before", "if:metrics=stopped"]

  - check: what-becomes-of-them
    replaces: [it-sees-nothing]
    until: { object: "pods/kube-system/metrics-server-*", has: { metadata.deletionTimestamp: "*" } }
    choose:
      - { value: 0, text: none-is-left }
      - { value: 1+, text: they-stay }
    answer: { running: "default/shop-*", at: replicas-stay }
    wrong: { "0": keeps-what-it-has }
    subjects: ["autoscaler:horizontalpodautoscalers.autoscaling/default/shop", "hide:before", "if:deployments.apps/default/shop"]

  - say: replicas-stay
    numbered: no
    until: { object: horizontalpodautoscalers.autoscaling/default/shop, has: { status.conditions.1.status: "False" } }
    subjects: ["autoscaler:horizontalpodautoscalers.autoscaling/default/shop"]

  - say: a-loop-over-numbers
    chapter: end
    subjects: ["autoscaler:horizontalpodautoscalers.autoscaling/default/shop"]

  - say: back-to-your-app
    added: yes
    do:
      kubectl: "delete hpa shop; kubectl scale -n kube-system deploy/metrics-server --replicas=1; kubectl apply -f shop.yaml"
      files: { shop.yaml: "@course-app before 11" }
    until: { object: "pods/default/shop-*", has: { spec.containers.0.name: nginx, status.containerStatuses.0.ready: true }, count: 3 }
    wait: 30s
    app: shop.yaml

  - try: write-an-hpa
    added: yes
    do: { traffic: "http://192.0.2.10:30080/", per-second: 0 }
    hints: 1
    manifest:
      file: shop.yaml
      object: HorizontalPodAutoscaler
      fields: [spec.minReplicas]
      blanks: [spec.maxReplicas, spec.metrics.0.resource.target.averageUtilization]
    solution:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app after 11" }
    checks:
      - { text: up-to-ten, object: horizontalpodautoscalers.autoscaling/default/shop, has: { spec.maxReplicas: 10 } }
      - { text: half-used, object: horizontalpodautoscalers.autoscaling/default/shop, has: { spec.metrics.0.resource.target.averageUtilization: 50 } }

  - say: in-charge
    added: yes
    until: { object: horizontalpodautoscalers.autoscaling/default/shop, has: { status.currentReplicas: 3 } }
    wait: 45s

  - end: your-app
    app: shop.yaml

dial:
  step: a-loop-over-numbers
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
    - { traffic: "http://192.0.2.10:30080/", per-second: 10 }
    - wait: 120s
  subjects: ["autoscaler:horizontalpodautoscalers.autoscaling/default/shop"]
