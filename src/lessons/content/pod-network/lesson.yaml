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
steps:
  - question: intro

  - say: ranges
    do: { kubectl: "get nodes -o custom-columns=NAME:.metadata.name,POD-CIDR:.spec.podCIDR" }
    until: { prints: POD-CIDR }
    names: { cidr: { field: spec.podCIDR, of: nodes/node-2 } }
    subjects: ["packet:cidr", nodes/node-2]

  - say: sandbox
    do:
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
    until: { state: Networking, chart: sandbox, about: default/web }
    xray: { part: kubelet, view: network, about: pods/default/web }
    subjects: [sandbox, cni]

  - say: connected
    until: { object: pods/default/web, has: { status.phase: Running } }
    names: { webIp: status.podIP }
    xray: { part: kubelet, view: network, about: pods/default/web }
    subjects: [pod-ip, cni, pod-cidr]

  - say: second-node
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
    until: { object: pods/default/client, has: { status.phase: Running } }
    names: { clientIp: status.podIP }
    subjects: ["packet:cidr", pods/default/client, pods/default/web]

  - predict: which-source
    choose:
      - { value: 1+, text: the-pod-ip }
      - { value: "0", text: the-node-ip }
    answer: { messages: { message: SYN, to: kernel/node-2, about: "*{clientIp}:*{webIp}:80" }, at: routed }
    wrong: { "0": no-nat }
    subjects: ["packet:network", pods/default/client, pods/default/web]

  - say: routed
    do: { kubectl: "exec client -- wget -qO- -T 3 http://{webIp}" }
    until: { prints: "Welcome to nginx" }
    subjects: ["packet:route", pods/default/client, pods/default/web]

  - say: access-log
    do: { kubectl: "logs web --tail=1" }
    until: { prints: "GET /" }
    subjects: ["packet:reply", pods/default/client, pods/default/web]

  - break: cut-the-link
    offer:
      - { text: cut-button, cut: "kernel/node-1 ~ kernel/node-2" }
    subjects: ["packet:network", pods/default/client, pods/default/web, kernel/node-1~kernel/node-2]

  - say: link-down
    subjects: ["packet:network", pods/default/client, pods/default/web, kernel/node-1~kernel/node-2]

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
    do: { kubectl: get nodes }
    until: { prints: VERSION }
    show:
      - { table: "pods/default/*", mark: [Running] }
      - { table: "nodes/*", mark: [node-1, node-2] }

  - end: summary
