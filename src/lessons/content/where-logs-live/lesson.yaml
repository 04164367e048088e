minutes: 3
number: 49
exams: [cka/troubleshooting, ckad/observability]
after: [first-pod]
asks: [logs-of-a-dead-pod, where-it-reads]
keywords: kubectl logs Elasticsearch ELK EFK Logstash Kibana logging
world: standard+dns+logs
goal:
  - { object: statefulsets.apps/logging/elasticsearch }
steps:
  - question: where-is-its-log

  - say: it-talks
    do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: shop }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - name: shop
                image: busybox:1.36
                command: [sh, -c, "n=0; while true; do n=$((n+1)); echo order $n sold; sleep 1; done"]
    until: { object: pods/default/shop, has: { status.phase: Running } }
    names: { node: spec.nodeName }
    lights: [pods/default/shop]

  - say: also-sent
    until: { message: POST, from: "process/*/logging/logstash-*", to: "kernel/*" }
    lights: ["pods/logging/filebeat-*", "pods/logging/logstash-*", "pods/logging/elasticsearch-*"]

  - say: on-its-node
    do: { kubectl: logs shop }
    until: { prints: "order 1 sold" }
    lights: ["kubelet/{node}"]

  - predict: after-it-is-gone
    chapter: control
    choose:
      - { value: "0", text: nothing }
      - { value: 1+, text: everything }
    answer: { count: pods/default/shop, at: gone }
    wrong: { "1+": kept-by-kubectl }

  - say: gone
    do: { kubectl: delete pod shop }
    until: { gone: pods/default/shop }
    lights: [kubectl]

  - say: nobody-to-ask
    do: { kubectl: logs shop }
    until: { prints: "(NotFound)" }
    lights: [kubectl]

  - say: still-found
    do: { kubectl: "exec -n logging elasticsearch-0 -- curl -s localhost:9200/logs-*/_count?q=sold" }
    until: { prints: '"count":' }
    lights: ["pods/logging/elasticsearch-*"]

  - break: lose-a-member
    offer:
      - { text: one, kubectl: "delete pod -n logging elasticsearch-1 --grace-period=1" }
      - { text: another, kubectl: "delete pod -n logging elasticsearch-2 --grace-period=1" }

  - say: one-less
    until: { object: statefulsets.apps/logging/elasticsearch, has: { status.readyReplicas: 2 } }
    lights: ["pods/logging/elasticsearch-*"]

  - say: the-copy-answers
    do: { kubectl: "exec -n logging elasticsearch-0 -- curl -s localhost:9200/logs-*/_count?q=sold" }
    until: { prints: '"count":' }
    lights: ["pods/logging/elasticsearch-*"]

  - check: which-copies
    choose: [1, 2, 3]
    answer: { count: "pods/logging/elasticsearch-*", has: { spec.containers.0.name: elasticsearch } }
    wrong: { "1": one-is-not-enough, "2": it-comes-back }

  - end: logs-that-stay
