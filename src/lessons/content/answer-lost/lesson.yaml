minutes: 2
number: 39b
exams: [cka/troubleshooting]
after: [typo-in-a-selector]
asks: [timeout-yet-answered, may-i-retry]
keywords: network partition packet loss TCP retransmission timeout idempotent
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 1 } }
steps:
  - question: who-is-right

  - say: a-shop
    do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 1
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
          spec:
            type: NodePort
            selector: { app: shop }
            ports: [{ port: 80, nodePort: 30080 }]
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 1 } }
    lights: ["pods/default/shop-*"]

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/", per-second: 2, kept-connections: 3 }
    until: { requests: "200", count: 10 }
    lights: [clients, "pods/default/shop-*"]

  - predict: do-they-arrive
    chapter: control
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: some }
    answer: { messages: { message: "200", from: "process/*/default/shop-*" }, since: lose-the-answers, at: in-vain }
    wrong: { "0": two-directions }
    lights: [clients]

  - break: lose-the-answers
    offer:
      - { text: one-way, cut: "kernel/node-1 > clients" }

  - say: in-vain
    until: { requests: "E*" }
    lights: [clients]

  - say: its-log
    do: { kubectl: "logs deployment/shop --tail=1" }
    until: { prints: '" 200 ' }
    lights: ["pods/default/shop-*"]

  - check: who-comes-new
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: some }
    answer: { messages: { message: "200", from: "process/*/default/shop-*" }, since: who-comes-new, at: no-connection }
    wrong: { 1+: no-handshake }
    lights: [clients]

  - say: no-connection
    do: { traffic: "http://192.0.2.10:30080/", per-second: 1 }
    until: { requests: "E*" }
    lights: [clients]

  - say: whole-again
    do: { heal: all }
    until: { requests: "200", count: 3 }
    lights: [clients, "pods/default/shop-*"]

  - end: twice
