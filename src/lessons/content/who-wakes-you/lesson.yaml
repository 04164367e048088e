minutes: 4
number: 48
exams: [cka/troubleshooting, ckad/observability]
after: [node-unplugged]
asks: [do-pods-push, why-a-minute-late]
keywords: Prometheus Alertmanager PromQL alert monitoring
world: standard+prometheus
goal:
  - { object: nodes/node-2 }
steps:
  - question: who-calls-whom

  - say: it-asks
    do: { kubectl: "get pods --namespace=monitoring" }
    until: { prints: "prometheus-" }
    lights: ["pods/monitoring/prometheus-*"]

  - break: lose-a-node
    offer:
      - { text: switch-it-off, power-off: node-2 }

  - say: no-answer
    until: { object: nodes/node-2, has: { status.conditions.3.status: "Unknown" } }
    lights: [nodes/node-2, "pods/monitoring/prometheus-*"]

  - predict: when-does-it-ring
    chapter: control
    choose:
      - { value: "0", text: at-once }
      - { value: 1+, text: a-minute }
    answer: { minutes-since: no-answer, at: it-rings }
    wrong: { "0": not-at-every-gap }

  - say: it-rings
    until: { message: POST, to: "process/*/monitoring/alertmanager-*" }
    xray: { part: outage }
    lights: ["pods/monitoring/alertmanager-*"]

  - say: back-again
    do: { heal: all }
    until: { object: nodes/node-2, has: { status.conditions.3.status: "True" } }
    lights: [nodes/node-2]

  - check: who-pushes
    choose:
      - { value: "0", text: nobody-pushes }
      - { value: 1+, text: kubelets-push }
    answer: { messages: { message: POST, from: "kubelet/*", to: "process/*/monitoring/prometheus-*" } }
    wrong: { 1+: they-answer }

  - end: pull-and-wait
