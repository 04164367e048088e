minutes: 4
number: 48
topic: observability
exams: [cka/troubleshooting, ckad/observability]
after: [node-unplugged]
asks: [do-pods-push, why-a-minute-late]
keywords: Prometheus Alertmanager PromQL alert monitoring
terms: [term-scrape, term-up, term-rule, term-alertmanager]
commands:
  - kubectl get --raw /metrics | head
  - kubectl -n monitoring port-forward svc/prometheus-operated 9090
  - promtool query instant http://localhost:9090 'up == 0'
docs: https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/
world: standard+prometheus
goal:
  - { object: nodes/node-2 }
steps:
  - question: who-calls-whom
    view: architecture
    layer: metrics

  - say: it-asks
    do: { kubectl: "get pods --namespace=monitoring" }
    # The steps up to the fault must come before kubectl's response. After it there is only background
    # traffic, which plays at the idle pace: waiting for one scrape would take minutes.
    until: { message: GET, from: kubectl, about: "*/monitoring/pods*" }
    view: architecture
    layer: metrics
    subjects: [prometheus, scrape-wires]

  - say: discovery
    numbered: no
    xray: { part: prometheus, about: kubelet node-2 }
    subjects: [discovery]

  - say: samples
    numbered: no
    xray: { part: prometheus, about: kubelet node-2 }
    subjects: [scrape, samples]

  - break: lose-a-node
    offer:
      - { text: switch-it-off, power-off: node-2 }
    view: architecture
    layer: metrics
    subjects: [nodes/node-2, "pods/monitoring/prometheus-*~kubelet/node-2"]

  - say: no-answer
    until: { message: CANCEL, from: "process/*/monitoring/prometheus-*", to: kubelet/node-2 }
    xray: { part: prometheus, about: kubelet node-2 }
    subjects: [scrape, samples]

  - predict: when-does-it-ring
    chapter: control
    choose:
      - { value: "0", text: at-once }
      - { value: 1+, text: a-minute }
    answer: { minutes-since: no-answer, at: it-rings }
    wrong: { "0": not-at-every-gap }
    xray: { part: prometheus, about: kubelet node-2 }
    subjects: [rule]

  - say: pending
    numbered: no
    until: { message: CANCEL, from: "process/*/monitoring/prometheus-*", to: kubelet/node-2 }
    xray: { part: prometheus, about: kubelet node-2 }
    subjects: [rule, alert]

  - say: it-rings
    until: { message: POST, to: "process/*/monitoring/alertmanager-*" }
    xray: { part: prometheus, about: kubelet node-2 }
    subjects: [alert]

  - say: notified
    numbered: no
    # This target is scraped 12 s after each evaluation (offsets depend on names), so group_wait has passed.
    until: { message: GET, from: "process/*/monitoring/prometheus-*", to: kubelet/node-2 }
    xray: { part: prometheus, about: kubelet node-2 }
    subjects: [notification]

  - say: total-delay
    numbered: no
    xray: { part: outage }
    subjects: [time-to-notify, delays]

  - say: back-again
    do: { heal: all }
    until: { message: POST, to: "process/*/monitoring/alertmanager-*" }
    xray: { part: prometheus, view: graph, about: 'up{job="kubelet",instance="node-2"}' }
    subjects: [graph]

  - check: who-pushes
    choose:
      - { value: "0", text: nobody-pushes }
      - { value: 1+, text: kubelets-push }
    answer: { messages: { message: POST, from: "kubelet/*", to: "process/*/monitoring/prometheus-*" } }
    wrong: { 1+: they-answer }
    view: architecture
    layer: metrics
    subjects: [prometheus, kubelet]

  - end: pull-and-wait
