minutes: 6
world: standard+cloud
number: 7c
topic: networking
exams: [cka/networking, ckad/networking]
after: [it-comes-back]
asks: [which-type, reach-from-outside]
keywords: ClusterIP NodePort LoadBalancer expose EXTERNAL-IP pending MetalLB
terms: [term-service, term-cluster-ip, term-node-port, term-load-balancer]
commands:
  - kubectl expose deployment shop --port=80 --type=NodePort
  - kubectl get service shop
  - kubectl get nodes -o wide
docs: https://kubernetes.io/docs/concepts/services-networking/service/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
  - { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
  - { object: services/default/db }
setup:
  - do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 2
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                        - matchExpressions:
                            - { key: kubernetes.io/hostname, operator: NotIn, values: [node-1] }
                containers:
                  - name: shop
                    image: nginx:1.27
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: client
          spec:
            nodeName: node-2
            containers: [{ name: client, image: "busybox:1.36", command: [sleep, 1d] }]
    until: { object: "pods/default/*", has: { status.containerStatuses.0.ready: true }, count: 3 }
  - added: yes
    do: { kubectl: "delete pod -l app=shop --field-selector spec.nodeName=node-3" }
    wait: 6s
steps:
  - question: intro
    replaces: [two-pods]
    subjects: ["entrance:types", "pods/default/shop-*", "with:replaced"]

  - say: cluster-ip
    do: { terminal: "kubectl expose deployment shop --port=80; sleep 2; kubectl get service shop" }
    until: { prints: ClusterIP }
    names: { clusterIp: { field: spec.clusterIP, of: services/default/shop } }
    subjects: ["entrance:addresses", "pods/default/shop-*", kube-proxy/node-1, kube-proxy/node-2, kube-proxy/node-3]

  - say: from-inside
    do: { kubectl: "exec client -- wget -qO- -T 3 http://{clusterIp}" }
    until: { prints: "Welcome to nginx" }
    subjects: ["entrance:types"]

  - predict: node-without-pod
    replaces: [node-port]
    do:
      terminal: >-
        kubectl patch service shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}';
        sleep 2; kubectl get service shop
    until: { prints: "80:30080" }
    choose:
      - { value: 1+, text: they-succeed }
      - { value: "0", text: they-are-refused }
    answer: { requests: "200", at: any-node }
    wrong: { "0": every-node }
    subjects: ["entrance:types", nodes/node-1, "pods/default/shop-*", "hide:outcome"]

  - say: any-node
    do: { traffic: "http://192.0.2.10:30080/" }
    until: { requests: "200", count: 20 }
    subjects: ["entrance:types", "pods/default/shop-*"]

  - check: keeps-cluster-ip
    numbered: no
    choose:
      - { value: "1", text: keeps-both }
      - { value: "0", text: replaces-both }
    answer: { count: services/default/shop, has: { spec.clusterIP: "{clusterIp}", spec.ports.0.nodePort: 30080 }, at: load-balancer }
    wrong: { "0": nested }
    subjects: ["entrance:types", pods/default/client, "hide:outcome", "if:outline:NodePort=LoadBalancer"]

  - say: load-balancer
    replaces: [three-ways-in, still-a-node-port]
    do:
      terminal: >-
        kubectl patch service shop -p '{"spec":{"type":"LoadBalancer"}}';
        sleep 2; kubectl get service shop
    until: { prints: "80:30080" }
    names: { externalIp: { field: status.loadBalancer.ingress.0.ip, of: services/default/shop } }
    subjects: ["entrance:addresses"]

  - break: lose-a-node
    replaces: [through-the-balancer]
    do: { traffic: "http://{externalIp}/" }
    until: { requests: "200", count: 30 }
    offer:
      - { text: power-off, power-off: node-1 }
    subjects: ["entrance:types", "entrance:stream", nodes/node-1]

  - say: still-reachable
    until: { requests: "200", count: 50 }
    subjects: ["entrance:types", "entrance:stream", nodes/node-1]

  - say: summary
    chapter: end
    added: yes
    do: { heal: all }
    wait: 8s
    subjects: ["entrance:addresses"]

  - say: pod-replaced
    added: yes
    do: { kubectl: "delete pod -l app=shop --field-selector spec.nodeName=node-3" }
    wait: 10s
    subjects: ["entrance:types", "entrance:stream", "with:replaced"]

  - say: in-your-app
    added: yes
    do:
      kubectl: "delete deployment/shop service/shop; kubectl apply -f shop.yaml"
      files: { shop.yaml: "@course-app before 5" }
    until: { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
    wait: 5s
    manifest: { file: shop.yaml, object: Service/shop, fields: [spec.type, spec.selector.app, spec.ports.0.port, spec.ports.0.targetPort] }

  - try: write-a-service
    added: yes
    do: { traffic: "http://{externalIp}/", per-second: 0 }
    hints: 1
    manifest:
      file: shop.yaml
      object: Service/db
      fields: [spec.ports.0.port]
      blanks: [spec.selector.app, spec.ports.0.targetPort]
    solution:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app after 5" }
    checks:
      - { text: selects-db, object: services/default/db, has: { spec.selector.app: db }, endpoints: 1 }
      - { text: db-answers, run: "kubectl exec client -- nc -z -w 3 $(kubectl get service db -o jsonpath='{.spec.clusterIP}') 6379" }

  - say: it-answers
    added: yes
    until: { object: services/default/db }
    names: { dbIp: spec.clusterIP }
    wait: 3s

  - say: connect-to-db
    added: yes
    do: { kubectl: "exec client -- nc -z -w 3 {dbIp} 6379" }
    wait: 2s
    subjects: ["entrance:types", services/default/db]

  - end: your-app
    app: shop.yaml
