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
setup:
  - do:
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
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    wait: 1s
steps:
  - question: how-does-it-know
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop", "reached:objects"]

  - say: shop-and-monitor
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop", "reached:service"]

  - say: operator-writes
    chapter: control
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop", "with:label"]

  - say: it-comes
    replaces: [{ step: reloaded, numbered: no }]
    until: { message: GET, to: "process/*/default/shop-*" }
    wait: 15s
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop"]

  - say: down-not-missing
    numbered: no
    wait: 75s
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop", "with:alert"]

  - predict: will-it-be-refused
    choose:
      - { value: main, text: refuses-it }
      - { value: mian, text: takes-it }
    answer: { field: metadata.labels.release, of: servicemonitors.monitoring.coreos.com/default/shop, at: nobody-complains }
    wrong: { main: any-word }
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop", "with:label", "if:monitor:1=mian"]

  - break: two-letters
    offer:
      - { text: mistype-it, kubectl: "label servicemonitor shop release=mian --overwrite" }
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop", "with:label", "if:monitor:1=mian"]

  - say: nobody-complains
    replaces: [{ step: operator-drops-it, numbered: no }]
    until: { object: servicemonitors.monitoring.coreos.com/default/shop, has: { metadata.labels.release: mian } }
    wait: 1s
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop"]

  - check: how-many-now
    replaces: [three-minutes, still-quiet]
    do: { kubectl: "wait --for=delete servicemonitor/shop --timeout=180s" }
    until: { prints: "timed out" }
    choose: [0, 1, 2]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: how-many-now, at: no-series }
    wrong: { "1": not-one, "2": not-one }
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop", "hide:targets"]

  - say: no-series
    numbered: no
    do: { kubectl: "wait --for=delete servicemonitor/shop --timeout=30s" }
    until: { prints: "timed out" }
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop"]

  - say: right-again
    do: { kubectl: "label servicemonitor shop release=main --overwrite" }
    until: { message: GET, to: "process/*/default/shop-*" }
    wait: 15s
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop"]

  - end: four-gates
    subjects: ["targets:servicemonitors.monitoring.coreos.com/default/shop", "with:order"]
