minutes: 4
number: 48b
exams: [ckad/observability]
after: [who-wakes-you, typo-in-a-selector]
asks: [no-targets]
keywords: ServiceMonitor PodMonitor Prometheus Operator kube-prometheus-stack no targets
world: standard+dns+prometheus-operator
goal:
  - { object: servicemonitors.monitoring.coreos.com/default/shop, has: { metadata.labels.release: main } }
steps:
  - question: how-does-it-know

  - say: shop-and-monitor
    do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 2
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: shop
            labels: { app: shop }
          spec:
            selector: { app: shop }
            ports: [{ name: web, port: 80 }]
          ---
          apiVersion: monitoring.coreos.com/v1
          kind: ServiceMonitor
          metadata:
            name: shop
            labels: { release: main }
          spec:
            selector: { matchLabels: { app: shop } }
            endpoints: [{ port: web }]
    until: { object: servicemonitors.monitoring.coreos.com/default/shop }
    lights: ["pods/monitoring/prometheus-operator-*"]

  - say: operator-writes
    chapter: control
    until: { message: PUT, from: "process/*/monitoring/prometheus-operator-*", about: secrets/monitoring/prometheus-main }
    lights: ["pods/monitoring/prometheus-operator-*"]

  - say: it-comes
    until: { message: GET, to: "process/*/default/shop-*" }
    lights: ["pods/monitoring/prometheus-main-*", "pods/default/shop-*"]

  - predict: will-it-be-refused
    choose:
      - { value: main, text: refuses-it }
      - { value: mian, text: takes-it }
    answer: { field: metadata.labels.release, of: servicemonitors.monitoring.coreos.com/default/shop, at: nobody-complains }
    wrong: { main: any-word }

  - break: two-letters
    offer:
      - { text: mistype-it, kubectl: "label servicemonitor shop release=mian --overwrite" }

  - say: nobody-complains
    until: { object: servicemonitors.monitoring.coreos.com/default/shop, has: { metadata.labels.release: mian } }
    lights: ["pods/monitoring/prometheus-operator-*"]

  - say: three-minutes
    do: { kubectl: "wait --for=delete servicemonitor/shop --timeout=180s" }
    until: { prints: "timed out" }
    lights: ["pods/monitoring/prometheus-main-*"]

  - say: still-quiet
    do: { kubectl: "wait --for=delete servicemonitor/shop --timeout=30s" }
    until: { prints: "timed out" }
    lights: ["pods/default/shop-*"]

  - check: how-many-now
    choose: [0, 1, 2]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: three-minutes }
    wrong: { "1": not-one, "2": not-one }
    lights: ["pods/default/shop-*"]

  - say: right-again
    do: { kubectl: "label servicemonitor shop release=main --overwrite" }
    until: { object: servicemonitors.monitoring.coreos.com/default/shop, has: { metadata.labels.release: main } }
    lights: ["pods/monitoring/prometheus-operator-*"]

  - end: four-gates
