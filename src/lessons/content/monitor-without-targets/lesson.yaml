minutes: 4
number: 48b
topic: observability
exams: [ckad/observability]
after: [who-wakes-you, typo-in-a-selector]
asks: [no-targets]
keywords: ServiceMonitor PodMonitor Prometheus Operator kube-prometheus-stack no targets
terms: [term-operator, term-service-monitor, term-monitor-selector, term-target]
commands:
  - kubectl get prometheus -A -o yaml | grep -A3 MonitorSelector
  - kubectl get servicemonitors -A --show-labels
  - kubectl get services --show-labels
  - kubectl get endpointslices -l kubernetes.io/service-name=shop
docs: https://prometheus-operator.dev/docs/platform/troubleshooting/
world: standard+dns+prometheus-operator
goal:
  - { object: servicemonitors.monitoring.coreos.com/default/shop, has: { metadata.labels.release: main } }
steps:
  - question: how-does-it-know
    view: architecture
    layer: metrics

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
    show:
      - { yaml: servicemonitors.monitoring.coreos.com/default/shop, mark: [spec.selector.matchLabels.app, spec.endpoints.0.port] }
      - { yaml: services/default/shop, mark: [metadata.labels.app, spec.ports.0.name] }

  - say: operator-writes
    chapter: control
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    xray: { part: prometheus, view: monitors, about: default/shop }
    subjects: [monitor-selector, configuration]

  - say: reloaded
    numbered: no
    until: { message: GET, to: "process/*/default/shop-*" }
    xray: { part: prometheus, view: monitors, about: default/shop }
    subjects: [configuration]

  - say: it-comes
    until: { message: GET, to: "process/*/default/shop-*" }
    xray: { part: prometheus, view: monitors, about: default/shop }
    subjects: [service-selector, pods-selector, port-selector]

  - say: down-not-missing
    numbered: no
    until: { message: GET, to: "process/*/default/shop-*" }
    xray: { part: prometheus, view: monitors, about: default/shop }
    subjects: [targets]

  - predict: will-it-be-refused
    choose:
      - { value: main, text: refuses-it }
      - { value: mian, text: takes-it }
    answer: { field: metadata.labels.release, of: servicemonitors.monitoring.coreos.com/default/shop, at: nobody-complains }
    wrong: { main: any-word }
    xray: { part: prometheus, view: monitors, about: default/shop }
    subjects: [monitor-selector]

  - break: two-letters
    offer:
      - { text: mistype-it, kubectl: "label servicemonitor shop release=mian --overwrite" }
    xray: { part: prometheus, view: monitors, about: default/shop }
    subjects: [monitor-selector]

  - say: nobody-complains
    until: { object: servicemonitors.monitoring.coreos.com/default/shop, has: { metadata.labels.release: mian } }
    xray: { part: prometheus, view: monitors, about: default/shop }
    subjects: [monitor-selector]

  - say: operator-drops-it
    numbered: no
    until: { message: "200", to: "process/*/monitoring/prometheus-operator-*", about: secrets/monitoring/prometheus-main }
    xray: { part: prometheus, view: monitors, about: default/shop }
    subjects: [configuration]

  - say: three-minutes
    do: { kubectl: "wait --for=delete servicemonitor/shop --timeout=180s" }
    until: { prints: "timed out" }
    xray: { part: prometheus, view: monitors, about: default/shop }
    subjects: [configuration]

  - say: still-quiet
    do: { kubectl: "wait --for=delete servicemonitor/shop --timeout=30s" }
    until: { prints: "timed out" }
    subjects: ["pods/monitoring/prometheus-main-*", "pods/default/shop-*"]

  - check: how-many-now
    choose: [0, 1, 2]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: three-minutes }
    wrong: { "1": not-one, "2": not-one }
    subjects: ["pods/monitoring/prometheus-main-*", "pods/default/shop-*"]

  - say: no-series
    numbered: no
    xray: { part: prometheus, view: graph, about: 'count(up{job="shop"})' }
    subjects: [graph]

  - say: right-again
    do: { kubectl: "label servicemonitor shop release=main --overwrite" }
    until: { message: GET, to: "process/*/default/shop-*" }
    xray: { part: prometheus, view: monitors, about: default/shop }
    subjects: [monitor-selector, targets]

  - end: four-gates
