minutes: 3
number: 31b
topic: networking
exams: [cka/networking, ckad/networking]
after: [name-of-another-namespace]
asks: [so-many-queries, what-is-ndots]
keywords: DNS CoreDNS ndots NXDOMAIN resolv.conf
world: add-ons
terms: [term-coredns, term-search-list, term-ndots, term-fqdn]
commands:
  - kubectl exec POD -- cat /etc/resolv.conf
  - kubectl get pods -n kube-system -l k8s-app=kube-dns
  - kubectl get configmap coredns -n kube-system -o yaml
  - kubectl explain pod.spec.dnsConfig
docs: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
goal:
  - { object: "pods/kube-system/coredns-*", has: { status.containerStatuses.0.ready: true }, count: 2 }
steps:
  - question: how-often

  - say: two-who-know
    until: { object: "pods/kube-system/coredns-*", has: { status.containerStatuses.0.ready: true }, count: 2 }
    subjects: ["pods/kube-system/coredns-*"]

  - say: a-visitor
    do: { kubectl: "run visitor --image=busybox:1.36 -- sleep 1d" }
    until: { object: pods/default/visitor, has: { status.phase: Running } }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [nameserver, search-list, ndots]

  - predict: how-many-names
    choose: [1, 2, 4]
    answer: { messages: { message: "A?", from: "process/*/default/visitor/*" }, since: a-visitor, at: found }
    wrong: { "1": as-it-stands }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [resolv-conf]

  - say: no-such-name
    replaces: [first]
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://example.com" }
    until: { message: NXDOMAIN, to: "process/*/default/visitor/*" }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [ndots, query-1]

  - say: third
    replaces: [second]
    until: { message: "A?", from: "process/*/default/visitor/*", about: "example.com.cluster.local.*" }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [query-2, query-3]

  - say: fourth
    until: { message: "A?", to: clients }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [query-4, upstream]

  - say: found
    until: { prints: "Outside the cluster" }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [lookup-result, query-count]

  - check: with-a-dot
    choose: [1, 4]
    answer: { messages: { message: "A?", from: "process/*/default/visitor/*" }, since: with-a-dot, at: at-once }
    wrong: { "4": the-dot-ends-it }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [lookup-name]

  - say: at-once
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://example.com." }
    until: { prints: "Outside the cluster" }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [lookup-name, query-count]

  - break: without-dns
    offer:
      - { text: stop-it, kubectl: "scale deployment coredns -n kube-system --replicas=0" }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [coredns]

  - say: nobody-left
    until: { gone: "pods/kube-system/coredns-*" }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [nameserver, coredns]

  - say: no-names
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://example.com" }
    until: { prints: "bad address" }
    xray: { part: coredns, about: pods/default/visitor }
    subjects: [lookup-result, coredns]

  - say: dns-is-back
    numbered: no
    do: { kubectl: "scale deployment coredns -n kube-system --replicas=2" }
    until: { object: deployments.apps/kube-system/coredns, has: { status.readyReplicas: 2 } }
    subjects: ["pods/kube-system/coredns-*"]

  - end: the-ladder

dial:
  values: [1, 2, 3, 4, 5]
  start: 5
  setup:
    - kubectl: apply -f visitor.yaml
      files:
        visitor.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: visitor }
          spec:
            dnsConfig: { options: [{ name: ndots, value: "{value}" }] }
            containers: [{ name: visitor, image: "busybox:1.36", command: [sleep, 1d] }]
    - wait: 20s
  run:
    - mark: dots-1
    - kubectl: exec visitor -- wget -qO- -T 2 http://example.com
    - wait: 5s
    - mark: dots-2
    - kubectl: exec visitor -- wget -qO- -T 2 http://a.example.com
    - wait: 5s
    - mark: dots-3
    - kubectl: exec visitor -- wget -qO- -T 2 http://a.b.example.com
    - wait: 5s
    - mark: dots-4
    - kubectl: exec visitor -- wget -qO- -T 2 http://a.b.c.example.com
    - wait: 5s
  every: 5s
  plot:
    - { text: answered, color: ready, count: { messages: NOERROR, to: "process/*/visitor/*" } }
    - { text: wasted, color: failed, count: &wasted { messages: NXDOMAIN, to: "process/*/visitor/*" } }
  figure: { measure: total, count: *wasted }
