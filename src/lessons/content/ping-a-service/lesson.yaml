minutes: 2
number: 8b
topic: networking
exams: [cka/networking, ckad/networking]
after: [typo-in-a-selector]
asks: [cannot-ping, where-is-its-address]
keywords: ClusterIP virtual IP ICMP iptables
terms: [term-cluster-ip, term-dnat, term-icmp]
commands:
  - kubectl get service shop
  - kubectl run visitor --image=busybox:1.36 -- sleep 1d
  - kubectl exec visitor -- wget -qO- -T 5 http://shop
docs: https://kubernetes.io/docs/reference/networking/virtual-ips/
goal:
  - { object: pods/default/visitor, has: { status.phase: Running } }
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
                containers:
                  - name: shop
                    image: nginx:1.27
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: shop
          spec:
            selector: { app: shop }
            ports: [{ port: 80 }]
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
  - do: { kubectl: "run visitor --image=busybox:1.36 -- sleep 1d" }
    until: { object: pods/default/visitor, has: { status.phase: Running } }
    names: { node: spec.nodeName, address: { field: spec.clusterIP, of: services/default/shop } }
  - until: { object: "pods/default/shop-*", has: { status.phase: Running } }
    names: { ip: status.podIP }
steps:
  - question: why-does-it-not-answer
    replaces: [a-shop, a-visitor, an-address]
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/visitor, "hide:targetPort", "with:ping"]

  - say: a-page
    replaces: [{ step: rewritten, numbered: no }, { step: delivered, numbered: no }, { step: replied, numbered: no }]
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://{address}" }
    until: { prints: "Welcome to nginx" }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/visitor, "hide:targetPort"]

  - predict: how-many-pings
    choose: [0, 2]
    answer: { messages: { message: echo-reply, to: "process/*/default/visitor/*" }, at: silence }
    wrong: { "2": M13 }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/visitor, "hide:targetPort", "with:ping"]

  - say: silence
    do: { kubectl: "exec visitor -- ping -c 2 -W 2 {address}" }
    until: { prints: "packet loss" }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/visitor, "hide:targetPort"]

  - say: a-pod-answers
    replaces: [one-pod]
    do: { kubectl: "exec visitor -- ping -c 2 -W 2 {ip}" }
    until: { prints: "packet loss" }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/visitor, "hide:targetPort"]

  - check: who-has-it
    choose: [0, 1, 2]
    answer: { count: "pods/*", has: { status.podIP: "{address}" } }
    wrong: { "1": no-machine, "2": no-machine }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/visitor, "hide:targetPort", "hide:addresses"]

  - break: close-it
    offer:
      - { text: no-pods, kubectl: "scale deployment shop --replicas=0" }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/visitor, "hide:targetPort", "if:servers=replicas: 0"]

  - say: nobody-there
    until: { gone: "pods/default/shop-*" }
    wait: 2s
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/visitor, "hide:targetPort"]

  - say: the-same-silence
    do: { kubectl: "exec visitor -- ping -c 3 -W 2 {address}" }
    until: { prints: "packet loss" }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/visitor, "hide:targetPort"]

  - say: refused
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://{address}" }
    until: { prints: "refused" }
    subjects: ["ports:services/default/shop", services/default/shop, pods/default/visitor, "hide:targetPort"]

  - end: ask-its-port
    subjects: ["recall:a-pod-answers"]
