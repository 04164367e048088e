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
setup:
  - wait: 40s
steps:
  - question: who-calls-whom
    subjects: ["alert:kubelet/node-2", "hide:scrape", "if:kubelet/node-2=failing"]

  - say: it-asks
    replaces: [{ step: discovery, numbered: no }, { step: samples, numbered: no }]
    until: { message: "200", from: kubelet/node-2, to: "process/*/monitoring/prometheus-*" }
    subjects: ["alert:kubelet/node-2"]

  - break: lose-a-node
    offer:
      - { text: switch-it-off, power-off: node-2 }
    subjects: ["alert:kubelet/node-2", "if:kubelet/node-2=stopped"]

  - say: no-answer
    until: { message: CANCEL, from: "process/*/monitoring/prometheus-*", to: kubelet/node-2 }
    subjects: ["alert:kubelet/node-2", "hide:alert"]

  - predict: when-does-it-ring
    chapter: control
    choose:
      - { value: "0", text: at-once }
      - { value: 1+, text: a-minute }
    answer: { minutes-since: no-answer, at: it-rings }
    wrong: { "0": not-at-every-gap }
    subjects: ["alert:kubelet/node-2", "hide:alert", "with:send"]

  - say: pending
    numbered: no
    until: { message: CANCEL, from: "process/*/monitoring/prometheus-*", to: kubelet/node-2 }
    subjects: ["alert:kubelet/node-2"]

  - say: it-rings
    until: { message: POST, to: "process/*/monitoring/alertmanager-*" }
    subjects: ["alert:kubelet/node-2"]

  - say: notified
    numbered: no
    replaces: [{ step: total-delay, numbered: no }]
    until: { message: GET, from: "process/*/monitoring/prometheus-*", to: kubelet/node-2 }
    subjects: ["alert:kubelet/node-2"]

  - say: back-again
    do: { heal: all }
    until: { message: POST, to: "process/*/monitoring/alertmanager-*" }
    subjects: ["alert:kubelet/node-2"]

  - check: who-pushes
    choose:
      - { value: "0", text: nobody-pushes }
      - { value: 1+, text: kubelets-push }
    answer: { messages: { message: POST, from: "kubelet/*", to: "process/*/monitoring/prometheus-*" } }
    wrong: { 1+: they-answer }
    subjects: ["alert:kubelet/node-2", "hide:scrape", "with:push"]

  - end: pull-and-wait
    subjects: ["recall:notified"]
