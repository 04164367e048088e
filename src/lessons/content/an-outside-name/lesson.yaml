minutes: 3
number: 31b
exams: [cka/networking, ckad/networking]
after: [name-of-another-namespace]
asks: [so-many-queries, what-is-ndots]
keywords: DNS CoreDNS ndots NXDOMAIN resolv.conf
world: add-ons
goal:
  - { object: "pods/kube-system/coredns-*", has: { status.containerStatuses.0.ready: true }, count: 2 }
steps:
  - question: how-often

  - say: two-who-know
    until: { object: "pods/kube-system/coredns-*", has: { status.containerStatuses.0.ready: true }, count: 2 }
    lights: ["pods/kube-system/coredns-*"]

  - say: a-visitor
    do: { kubectl: "run visitor --image=busybox:1.36 -- sleep 1d" }
    until: { object: pods/default/visitor, has: { status.phase: Running } }

  - predict: how-many-names
    choose: [1, 2, 4]
    answer: { messages: { message: "A?", from: "process/*/default/visitor/*" }, since: a-visitor, at: found }
    wrong: { "1": as-it-stands }
    lights: [pods/default/visitor]

  - say: first
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://example.com" }
    until: { message: "A?", from: "process/*/default/visitor/*", about: "example.com.default.svc.cluster.local.*" }
    lights: [pods/default/visitor, "pods/kube-system/coredns-*"]

  - say: no-such-name
    until: { message: NXDOMAIN, to: "process/*/default/visitor/*" }
    lights: [pods/default/visitor, "pods/kube-system/coredns-*"]

  - say: second
    until: { message: "A?", from: "process/*/default/visitor/*", about: "example.com.svc.cluster.local.*" }
    lights: [pods/default/visitor, "pods/kube-system/coredns-*"]

  - say: third
    until: { message: "A?", from: "process/*/default/visitor/*", about: "example.com.cluster.local.*" }
    lights: [pods/default/visitor, "pods/kube-system/coredns-*"]

  - say: fourth
    until: { message: "A?", to: clients }
    lights: [pods/default/visitor, "pods/kube-system/coredns-*"]

  - say: found
    until: { prints: "Outside the cluster" }
    lights: [pods/default/visitor]

  - check: with-a-dot
    choose: [1, 4]
    answer: { messages: { message: "A?", from: "process/*/default/visitor/*" }, since: with-a-dot, at: at-once }
    wrong: { "4": the-dot-ends-it }

  - say: at-once
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://example.com." }
    until: { prints: "Outside the cluster" }

  - break: without-dns
    offer:
      - { text: stop-it, kubectl: "scale deployment coredns -n kube-system --replicas=0" }

  - say: nobody-left
    until: { gone: "pods/kube-system/coredns-*" }

  - say: no-names
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://example.com" }
    until: { prints: "bad address" }

  - end: the-ladder
    do: { kubectl: "scale deployment coredns -n kube-system --replicas=2" }
