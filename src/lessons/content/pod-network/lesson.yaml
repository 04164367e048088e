minutes: 4
number: 28
topic: networking
exams: [cka/networking, cka/architecture]
after: [first-pod]
asks: [where-ip-from, what-is-cni]
keywords: CNI plugin podCIDR IPAM veth bridge overlay Calico Cilium Flannel
terms: [term-pod-network, term-cni, term-pod-cidr, term-veth]
commands:
  - kubectl get pods -A -o wide
  - kubectl describe nodes | grep PodCIDR
  - kubectl get daemonsets -A
docs: https://kubernetes.io/docs/concepts/cluster-administration/networking/
goal:
  - { object: "pods/default/*", has: { status.phase: Running }, count: 2 }
setup:
  - do:
      kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: web
          spec:
            nodeName: node-2
            containers: [{ name: nginx, image: "nginx:1.27", ports: [{ containerPort: 80 }] }]
    until: { object: pods/default/web, has: { status.phase: Running } }
    names: { webIp: status.podIP, cidr: { field: spec.podCIDR, of: nodes/node-2 } }
steps:
  - question: intro
    replaces: [ranges]
    subjects: ["packet:cidr", pods/default/web]

  - say: sandbox
    do:
      kubectl: apply -f client.yaml
      files:
        client.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: client
          spec:
            nodeName: node-1
            containers: [{ name: client, image: "busybox:1.36", command: [sleep, 1d] }]
    until: { state: Networking, chart: sandbox, about: default/client }
    subjects: ["packet:cni", pods/default/client, pods/default/web]

  - say: connected
    replaces: [second-node]
    until: { object: pods/default/client, has: { status.phase: Running } }
    names: { clientIp: status.podIP }
    subjects: ["packet:cni", pods/default/client, pods/default/web]

  - predict: which-source
    choose:
      - { value: 1+, text: the-pod-ip }
      - { value: "0", text: the-node-ip }
    answer: { messages: { message: SYN, to: kernel/node-2, about: "*{clientIp}:*{webIp}:80" }, at: routed }
    wrong: { "0": no-nat }
    subjects: ["packet:network", "packet:node-ip", "hide:source", pods/default/client, pods/default/web]

  - say: routed
    replaces: [access-log]
    do: { kubectl: "exec client -- wget -qO- -T 3 http://{webIp}" }
    until: { prints: "Welcome to nginx" }
    subjects: ["packet:route", "packet:node-ip", pods/default/client, pods/default/web]

  - break: cut-the-link
    offer:
      - { text: cut-button, cut: "kernel/node-1 ~ kernel/node-2" }
    subjects: ["packet:network", pods/default/client, pods/default/web, kernel/node-1~kernel/node-2, nodes/node-3]

  - say: link-down
    subjects: ["packet:network", pods/default/client, pods/default/web, kernel/node-1~kernel/node-2, nodes/node-3]

  - say: timed-out
    do: { kubectl: "exec client -- wget -qO- -T 60 http://{webIp}" }
    until: { prints: "exit code 1" }
    subjects: ["packet:drop", pods/default/client, pods/default/web]

  - check: how-many-ready
    choose: [0, 1, 2]
    answer: { count: "pods/default/*", has: { status.containerStatuses.0.ready: true } }
    wrong: { "0": local-check, "1": local-check }
    subjects: ["packet:drop", pods/default/client, pods/default/web]

  - say: looks-healthy
    subjects: ["packet:drop", "packet:ready", pods/default/client, pods/default/web]

  - end: summary
    subjects: ["recall:routed"]
