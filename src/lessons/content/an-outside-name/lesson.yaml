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
setup:
  - until: { object: "pods/kube-system/coredns-*", has: { status.containerStatuses.0.ready: true }, count: 2 }
  - do: { kubectl: "run visitor --image=busybox:1.36 -- sleep 1d" }
    until: { object: pods/default/visitor, has: { status.phase: Running } }
steps:
  - question: how-often
    replaces: [two-who-know, a-visitor]
    subjects: ["resolver:pods/default/visitor", pods/default/visitor, "with:name=example.com"]

  - predict: how-many-names
    choose: [1, 2, 4]
    answer: { messages: { message: "A?", from: "process/*/default/visitor/*" }, since: how-often, at: found }
    wrong: { "1": as-it-stands }
    subjects: ["resolver:pods/default/visitor", pods/default/visitor, "with:name=example.com"]

  - say: no-such-name
    replaces: [first]
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://example.com" }
    until: { message: NXDOMAIN, to: "process/*/default/visitor/*" }
    subjects: ["resolver:pods/default/visitor", pods/default/visitor]

  - say: third
    replaces: [second]
    until: { message: "A?", from: "process/*/default/visitor/*", about: "example.com." }
    subjects: ["resolver:pods/default/visitor", pods/default/visitor]

  - say: found
    replaces: [fourth]
    until: { prints: "Outside the cluster" }
    subjects: ["resolver:pods/default/visitor", pods/default/visitor]

  - check: with-a-dot
    choose: [1, 4]
    answer: { messages: { message: "A?", from: "process/*/default/visitor/*" }, since: with-a-dot, at: at-once }
    wrong: { "4": the-dot-ends-it }
    subjects: ["resolver:pods/default/visitor", pods/default/visitor, "hide:lookup", "with:name=example.com."]

  - say: at-once
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://example.com." }
    until: { prints: "Outside the cluster" }
    subjects: ["resolver:pods/default/visitor", pods/default/visitor]

  - break: without-dns
    offer:
      - { text: stop-it, kubectl: "scale deployment coredns -n kube-system --replicas=0" }
    subjects: ["resolver:pods/default/visitor", pods/default/visitor, "if:coredns=stopped"]

  - say: nobody-left
    until: { gone: "pods/kube-system/coredns-*" }
    subjects: ["resolver:pods/default/visitor", pods/default/visitor, "hide:lookup"]

  - say: no-names
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://example.com" }
    until: { prints: "bad address" }
    subjects: ["resolver:pods/default/visitor", pods/default/visitor]

  - end: the-ladder
    replaces: [{ step: dns-is-back, numbered: no }]
    do: { kubectl: "scale deployment coredns -n kube-system --replicas=2" }
    until: { object: deployments.apps/kube-system/coredns, has: { status.readyReplicas: 2 } }
    subjects: ["resolver:pods/default/visitor", "hide:lookup"]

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
    - kubectl: exec visitor -- wget -qO- -T 2 http://www.example.com
    - wait: 2s
  subjects: ["resolver:pods/default/visitor"]
