minutes: 2
number: 39b
topic: networking
exams: [cka/troubleshooting]
after: [typo-in-a-selector]
asks: [timeout-yet-answered, may-i-retry]
keywords: network partition packet loss TCP retransmission timeout idempotent
terms: [term-partition, term-retransmission, term-idempotent]
commands:
  - kubectl logs deployment/shop --tail=20 --timestamps
  - kubectl get service shop -o wide
  - curl -v --max-time 10 http://NODE_IP:30080/
docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 1 } }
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
  - do: { traffic: "http://192.0.2.10:30080/", per-second: 2, kept-connections: 3 }
    until: { requests: "200", count: 10 }
steps:
  - question: who-is-right
    replaces: [a-shop, people-come]
    subjects: ["connection:clients", "pods/default/shop-*", "if:seen=timeout"]

  - predict: do-they-arrive
    chapter: control
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: some }
    answer: { messages: { message: "200", from: "process/*/default/shop-*" }, since: lose-the-answers, at: in-vain }
    wrong: { "0": two-directions }
    subjects: ["connection:clients", "pods/default/shop-*", "if:lane:1=disconnected"]

  - break: lose-the-answers
    offer:
      - { text: one-way, cut: "kernel/node-1 > clients" }
    subjects: ["connection:clients", "pods/default/shop-*", "if:lane:1=disconnected"]

  - say: in-vain
    until: { requests: "E*" }
    subjects: ["connection:clients", "pods/default/shop-*", "with:first"]

  - say: its-log
    do: { kubectl: "logs deployment/shop --tail=1" }
    until: { prints: '" 200 ' }
    subjects: ["connection:clients", "pods/default/shop-*", "with:first"]

  - check: who-comes-new
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: some }
    answer: { messages: { message: "200", from: "process/*/default/shop-*" }, since: who-comes-new, at: no-connection }
    wrong: { 1+: no-handshake }
    subjects: ["connection:clients", "pods/default/shop-*", "with:new", "if:pods/default/shop-*"]

  - say: no-connection
    do: { traffic: "http://192.0.2.10:30080/", per-second: 1 }
    until: { requests: "E*" }
    subjects: ["connection:clients", "pods/default/shop-*"]

  - say: whole-again
    replaces: [{ step: all-succeed, numbered: no }]
    do: { heal: all }
    until: { requests: "200", count: 28 }
    subjects: ["connection:clients", "pods/default/shop-*"]

  - end: twice
    subjects: ["recall:its-log"]
