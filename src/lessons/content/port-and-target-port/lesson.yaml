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
setup:
  - do:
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
  - do: { kubectl: "expose pod shop --port=8080 --target-port=80" }
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { ports.0.port: 80 } }
    names: { address: { field: spec.clusterIP, of: services/default/shop } }
    wait: 2s
steps:
  - question: intro
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client]

  - say: listening
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client, pods/default/shop, "with:containerPort"]

  - say: translated
    replaces: [two-ports]
    do: { terminal: "sleep 2; kubectl exec client -- wget -qO- -T 3 http://{address}:8080" }
    until: { prints: "Welcome to nginx" }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client]

  - predict: without-target-port
    choose: [80, 8080]
    answer: { field: spec.ports.0.targetPort, of: services/default/shop, at: defaulted }
    wrong: { "80": not-from-the-pod }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client, "hide:rules"]

  - break: omit-it
    offer:
      - text: remove-target-port
        kubectl: patch service shop --type=json -p '[{"op":"remove","path":"/spec/ports/0/targetPort"}]'
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client, "if:target=deleted"]

  - say: defaulted
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { ports.0.port: 8080 } }
    wait: 2s
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client, "with:default"]

  - say: refused
    do: { terminal: "sleep 2; kubectl exec client -- wget -qO- -T 3 http://{address}:8080" }
    until: { prints: "exit code 1" }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client]

  - check: any-endpoints
    choose: [0, 1]
    answer: { count: "endpointslices.discovery.k8s.io/default/shop-*", has: { endpoints.0.conditions.ready: true } }
    wrong: { "0": not-tested }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client, "endpointslices.discovery.k8s.io/default/shop-*", "hide:endpoints"]

  - try: fix-it
    replaces: [wrong-port]
    hints: 3
    solution:
      kubectl: patch service shop -p '{"spec":{"ports":[{"port":8080,"targetPort":"http"}]}}'
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client, "endpointslices.discovery.k8s.io/default/shop-*"]

  - say: fixed
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { ports.0.port: 80 } }
    wait: 2s
    names:
      port: { field: spec.ports.0.port, of: services/default/shop }
      clusterIp: { field: spec.clusterIP, of: services/default/shop }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client, "endpointslices.discovery.k8s.io/default/shop-*"]

  - say: works-again
    do: { terminal: "sleep 2; kubectl exec client -- wget -qO- -T 3 http://{clusterIp}:{port}" }
    until: { prints: "Welcome to nginx" }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/client, "endpointslices.discovery.k8s.io/default/shop-*"]

  - end: summary
    subjects: ["recall:translated"]
