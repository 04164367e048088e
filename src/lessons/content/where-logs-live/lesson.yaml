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
steps:
  - question: where-is-its-log
    view: architecture
    layer: logs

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
    subjects: [pods/default/shop]

  - say: log-file
    numbered: no
    # Filebeat looks for new files every 10 s. Three Lease renewals, 10 s apart, give it time to ship this one.
    until: { message: PUT, from: "kubelet/{node}", about: "*/leases/*" }
    xray: { part: logstash, view: line, about: pods/default/shop }
    subjects: [stdout, file]

  - say: node-agent
    numbered: no
    until: { message: PUT, from: "kubelet/{node}", about: "*/leases/*" }
    view: architecture
    layer: logs
    subjects: [filebeat, read-wires, ship-wires]

  - say: shipped
    numbered: no
    until: { message: PUT, from: "kubelet/{node}", about: "*/leases/*" }
    xray: { part: logstash, view: line, about: pods/default/shop }
    subjects: [file, filebeat]

  - say: also-sent
    xray: { part: logstash, view: line, about: pods/default/shop }
    subjects: [logstash, shard, search]

  - say: on-its-node
    do: { kubectl: logs shop }
    until: { prints: "order 1 sold" }
    show: { output: logs shop, mark: [order 1 sold] }

  - predict: after-it-is-gone
    chapter: control
    choose:
      - { value: "0", text: nothing }
      - { value: 1+, text: everything }
    answer: { count: pods/default/shop, at: gone }
    wrong: { "1+": kept-by-kubectl }
    show: { output: logs shop }

  - say: gone
    do: { kubectl: delete pod shop }
    until: { gone: pods/default/shop }
    xray: { part: logstash, view: line, about: pods/default/shop }
    subjects: [stdout, file]

  - say: nobody-to-ask
    do: { kubectl: logs shop }
    until: { prints: "(NotFound)" }
    show: { output: logs shop, mark: [NotFound] }

  - say: still-found
    do: { kubectl: "exec -n logging elasticsearch-0 -- curl -s localhost:9200/logs-*/_count?q=sold" }
    until: { prints: '"count":' }
    xray: { part: logstash, view: search, about: sold }
    subjects: [query, hit-count, hits]

  - break: lose-a-member
    offer:
      - { text: one, kubectl: "delete pod -n logging elasticsearch-1 --grace-period=1" }
      - { text: another, kubectl: "delete pod -n logging elasticsearch-2 --grace-period=1" }
    xray: { part: elasticsearch, view: shards }
    subjects: [primary, replica]

  - say: one-less
    until: { object: statefulsets.apps/logging/elasticsearch, has: { status.readyReplicas: 2 } }
    xray: { part: elasticsearch, view: shards }
    subjects: [health, shards]

  - say: the-copy-answers
    do: { kubectl: "exec -n logging elasticsearch-0 -- curl -s localhost:9200/logs-*/_count?q=sold" }
    until: { prints: '"count":' }
    xray: { part: logstash, view: search, about: sold }
    subjects: [hit-count]

  - check: which-copies
    choose: [1, 2, 3]
    answer: { count: "pods/logging/elasticsearch-*", has: { spec.containers.0.name: elasticsearch } }
    wrong: { "1": one-is-not-enough, "2": it-comes-back }
    show: { yaml: statefulsets.apps/logging/elasticsearch, mark: [status.readyReplicas] }

  - say: member-returns
    numbered: no
    until: { object: statefulsets.apps/logging/elasticsearch, has: { status.readyReplicas: 3 } }
    xray: { part: elasticsearch, view: shards }
    subjects: [health, shards]

  - end: logs-that-stay
