minutes: 3
number: 29
topic: networking
exams: [cka/networking, ckad/networking]
after: [typo-in-a-selector]
asks: [across-namespaces, only-some-pods]
keywords: NetworkPolicy firewall timeout block traffic isolation
terms: [term-network-policy, term-isolated, term-default-deny, term-ingress-egress]
commands:
  - kubectl get networkpolicies -A
  - kubectl describe networkpolicy default-deny
  - kubectl explain networkpolicy.spec.ingress.from
docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/
goal:
  - { object: "networkpolicies.networking.k8s.io/default/*", count: 2 }
setup:
  - do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: shop
            labels: { app: shop }
          spec:
            containers: [{ name: shop, image: "nginx:1.27" }]
          ---
          apiVersion: v1
          kind: Namespace
          metadata:
            name: elsewhere
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: stranger
            namespace: elsewhere
          spec:
            containers: [{ name: stranger, image: "busybox:1.36", command: [sleep, 1d] }]
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: customer
            labels: { app: customer }
          spec:
            containers: [{ name: customer, image: "busybox:1.36", command: [sleep, 1d] }]
    until: { object: "pods/*", has: { status.containerStatuses.0.ready: true }, count: 3 }
    names:
      address: { field: status.podIP, of: pods/default/shop }
      node: { field: spec.nodeName, of: pods/default/shop }
steps:
  - question: who-may-come
    replaces: [a-shop, its-address]
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger", "with:request=customer", "with:request=stranger"]

  - predict: from-elsewhere
    choose:
      - { value: "0", text: nothing }
      - { value: 1+, text: the-page }
    answer: { messages: { message: "200", from: "process/*/default/shop/*" }, at: no-walls }
    wrong: { "0": M30 }
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger", "with:request=stranger"]

  - say: no-walls
    do: { kubectl: "exec -n elsewhere stranger -- wget -qO- -T 5 http://{address}" }
    until: { prints: "Welcome to nginx" }
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger"]

  - break: close-the-door
    offer:
      - text: deny-all
        kubectl: apply -f deny.yaml
        files:
          deny.yaml: |
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata:
              name: default-deny
            spec:
              podSelector: {}
              policyTypes: [Ingress]
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger", "if:namespace:default=NetworkPolicy default-deny"]

  - say: the-agent-writes
    replaces: [{ step: empty-policy, numbered: no }]
    until: { message: iptables-restore, from: "network-agent/{node}" }
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger"]

  - say: silence
    do: { kubectl: "exec customer -- wget -qO- -T 3 http://{address}" }
    until: { prints: "timed out" }
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger"]

  - say: customers-may
    do:
      kubectl: apply -f allow.yaml
      files:
        allow.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata:
            name: customers-may
          spec:
            podSelector: { matchLabels: { app: shop } }
            ingress:
              - from: [{ podSelector: { matchLabels: { app: customer } } }]
                ports: [{ port: 80 }]
    until: { message: iptables-restore, from: "network-agent/{node}" }
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger"]

  - say: the-customer-again
    do: { kubectl: "exec customer -- wget -qO- -T 3 http://{address}" }
    until: { prints: "Welcome to nginx" }
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger"]

  - check: and-the-stranger
    choose:
      - { value: "0", text: nothing }
      - { value: 1+, text: the-page }
    answer: { messages: { message: "200", from: "process/*/default/shop/*" }, since: and-the-stranger, at: still-outside }
    wrong: { 1+: only-who-is-named }
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger", "with:request=stranger"]

  - say: still-outside
    do: { kubectl: "exec -n elsewhere stranger -- wget -qO- -T 3 http://{address}" }
    until: { prints: "timed out" }
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger"]

  - end: only-what-is-named
    subjects: ["policy:pods/default/shop", "pods/default/customer", "pods/elsewhere/stranger"]
