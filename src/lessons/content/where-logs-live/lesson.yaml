minutes: 3
number: 49
topic: observability
exams: [cka/troubleshooting, ckad/observability]
after: [first-pod]
asks: [logs-of-a-dead-pod, where-it-reads]
keywords: kubectl logs Elasticsearch ELK EFK Logstash Kibana logging
terms: [term-container-log, term-agent, term-elk, term-shard]
commands:
  - kubectl logs shop --tail=20 --timestamps
  - kubectl logs shop --previous
  - kubectl get daemonsets -A
  - sudo ls /var/log/pods
docs: https://kubernetes.io/docs/concepts/cluster-administration/logging/
world: standard+dns+logs
goal:
  - { object: statefulsets.apps/logging/elasticsearch }
setup:
  - do:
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
    wait: 15s
    names: { node: spec.nodeName }
steps:
  - question: where-is-its-log
    replaces: [it-talks, { step: log-file, numbered: no }]
    subjects: ["log:pods/default/shop", "reached:file", "if:pods/default/shop=deleted"]

  - say: node-agent
    numbered: no
    replaces: [{ step: shipped, numbered: no }]
    subjects: ["log:pods/default/shop", "reached:filebeat"]

  - say: also-sent
    subjects: ["log:pods/default/shop"]

  - say: on-its-node
    do: { kubectl: logs shop }
    until: { prints: "order 1 sold" }
    subjects: ["log:pods/default/shop", kubectl]

  - predict: after-it-is-gone
    chapter: control
    choose:
      - { value: "0", text: nothing }
      - { value: 1+, text: everything }
    answer: { count: pods/default/shop, at: gone }
    wrong: { "1+": kept-by-kubectl }
    subjects: ["log:pods/default/shop", kubectl, "if:pods/default/shop=deleted", "hide:output"]

  - say: gone
    do: { kubectl: delete pod shop }
    until: { gone: pods/default/shop }
    wait: 60s
    subjects: ["log:pods/default/shop"]

  - say: nobody-to-ask
    do: { kubectl: logs shop }
    until: { prints: "(NotFound)" }
    subjects: ["log:pods/default/shop", kubectl]

  - say: still-found
    do: { kubectl: "exec -n logging elasticsearch-0 -- curl -s localhost:9200/logs-*/_count?q=sold" }
    until: { prints: '"count":' }
    subjects: ["log:pods/default/shop", kubectl]

  - break: lose-a-member
    offer:
      - { text: one, kubectl: "delete pod -n logging elasticsearch-1 --grace-period=1" }
      - { text: another, kubectl: "delete pod -n logging elasticsearch-2 --grace-period=1" }
    subjects: ["log:pods/default/shop", "with:members"]

  - say: one-less
    replaces: [the-copy-answers]
    until: { object: statefulsets.apps/logging/elasticsearch, has: { status.readyReplicas: 2 } }
    subjects: ["log:pods/default/shop", "with:members"]

  - check: which-copies
    wrong: { "1": one-is-not-enough, "2": it-comes-back }
    subjects: ["log:pods/default/shop", "with:members", "if:elasticsearch"]
    choose: [1, 2, 3]
    answer: { count: "pods/logging/elasticsearch-*", has: { spec.containers.0.name: elasticsearch } }

  - end: logs-that-stay
    replaces: [{ step: member-returns, numbered: no }]
    until: { object: statefulsets.apps/logging/elasticsearch, has: { status.readyReplicas: 3 } }
    subjects: ["recall:nobody-to-ask"]
