minutes: 4
number: 27
exams: [cka/workloads]
after: [it-comes-back]
asks: [target-is-unknown, how-it-counts]
keywords: HorizontalPodAutoscaler HPA metrics-server kubectl top autoscaling
world: standard+metrics
goal:
  - { object: deployments.apps/default/shop }
steps:
  - question: who-sees-the-load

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
    lights: ["pods/default/shop-*"]

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/", per-second: 10 }
    until: { requests: "200", count: 20 }
    lights: ["pods/default/shop-*"]

  - say: somebody-looks
    chapter: control
    until: { message: GET, to: "process/*/kube-system/metrics-server-*" }
    lights: ["kube-controller-manager/cp-1", "pods/kube-system/metrics-server-*"]

  - predict: who-writes-the-number
    click: part
    answer: { sender: { message: PUT, about: "*/shop/scale" } }
    wrong: { "kubelet/*": only-tells }

  - say: more-pods
    until: { message: PUT, about: "*/shop/scale" }
    lights: ["kube-controller-manager/cp-1"]

  - say: they-run
    chapter: start
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 4 }
    lights: ["pods/default/shop-*"]

  - break: take-its-eyes
    offer:
      - { text: no-metrics, kubectl: "scale deployment metrics-server --replicas=0 --namespace=kube-system" }

  - say: it-sees-nothing
    until: { object: horizontalpodautoscalers.autoscaling/default/shop, has: { status.conditions.1.status: "False" } }
    lights: ["kube-controller-manager/cp-1"]

  - check: what-becomes-of-them
    choose:
      - { value: 0, text: none-is-left }
      - { value: 1+, text: they-stay }
    answer: { running: "default/shop-*" }
    wrong: { "0": keeps-what-it-has }

  - end: a-loop-over-numbers
