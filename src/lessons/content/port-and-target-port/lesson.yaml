minutes: 3
number: 8c
topic: networking
exams: [cka/networking, ckad/networking, cka/troubleshooting]
after: [typo-in-a-selector]
asks: [which-port, forward-to]
keywords: targetPort containerPort named port mapping
terms: [term-port, term-target-port, term-container-port, term-named-port]
commands:
  - kubectl expose pod shop --port=8080 --target-port=80
  - kubectl describe service shop
  - kubectl get endpointslices -l kubernetes.io/service-name=shop
docs: https://kubernetes.io/docs/concepts/services-networking/service/
goal:
  - { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { ports.0.port: 80 } }
steps:
  - question: intro

  - say: listening
    do:
      kubectl: apply -f pods.yaml
      files:
        pods.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: shop
            labels: { app: shop }
          spec:
            nodeName: node-2
            containers:
              - name: nginx
                image: nginx:1.27
                ports: [{ name: http, containerPort: 80 }]
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: client
          spec:
            nodeName: node-1
            containers: [{ name: client, image: "busybox:1.36", command: [sleep, 1d] }]
    until: { object: "pods/default/*", has: { status.containerStatuses.0.ready: true }, count: 2 }
    names: { podIp: { field: status.podIP, of: pods/default/shop } }
    xray: { part: kubelet, view: network, about: pods/default/shop }
    subjects: ["container:nginx", pod-ip]

  - say: two-ports
    do: { kubectl: "expose pod shop --port=8080 --target-port=80" }
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { ports.0.port: 80 } }
    names: { address: { field: spec.clusterIP, of: services/default/shop } }
    subjects: ["packet:rules", services/default/shop]

  - say: translated
    do: { terminal: "sleep 2; kubectl exec client -- wget -qO- -T 3 http://{address}:8080" }
    until: { prints: "Welcome to nginx" }
    subjects: ["packet:route", pods/default/client, pods/default/shop]

  - predict: without-target-port
    choose: [80, 8080]
    answer: { field: spec.ports.0.targetPort, of: services/default/shop, at: defaulted }
    wrong: { "80": not-from-the-pod }
    subjects: ["packet:network", services/default/shop, pods/default/shop]

  - break: omit-it
    offer:
      - text: remove-target-port
        kubectl: patch service shop --type=json -p '[{"op":"remove","path":"/spec/ports/0/targetPort"}]'
    subjects: ["packet:network", services/default/shop, pods/default/shop]

  - say: defaulted
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { ports.0.port: 8080 } }
    subjects: ["packet:rules", services/default/shop]

  - say: refused
    do: { terminal: "sleep 2; kubectl exec client -- wget -qO- -T 3 http://{address}:8080" }
    until: { prints: "exit code 1" }
    subjects: ["packet:drop", pods/default/client, pods/default/shop]

  - check: any-endpoints
    choose: [0, 1]
    answer: { count: "endpointslices.discovery.k8s.io/default/shop-*", has: { endpoints.0.conditions.ready: true } }
    wrong: { "0": not-tested }
    subjects: ["packet:reply", pods/default/client, pods/default/shop]

  - say: wrong-port
    do: { kubectl: get endpointslices }
    until: { prints: ADDRESSTYPE }
    show: { table: "endpointslices.discovery.k8s.io/default/shop-*", mark: ["8080"] }

  - try: fix-it
    hints: 3
    solution:
      kubectl: patch service shop -p '{"spec":{"ports":[{"port":8080,"targetPort":"http"}]}}'
    show:
      - { yaml: services/default/shop, mark: [spec.ports.0.targetPort], context: [spec.ports.0.port] }
      - { yaml: pods/default/shop, mark: [spec.containers.0.ports.0.name, spec.containers.0.ports.0.containerPort] }

  - say: fixed
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { ports.0.port: 80 } }
    names:
      port: { field: spec.ports.0.port, of: services/default/shop }
      clusterIp: { field: spec.clusterIP, of: services/default/shop }
    subjects: ["packet:rules", services/default/shop]

  - say: works-again
    do: { terminal: "sleep 2; kubectl exec client -- wget -qO- -T 3 http://{clusterIp}:{port}" }
    until: { prints: "Welcome to nginx" }
    subjects: ["packet:route", pods/default/client, pods/default/shop]

  - end: summary
