minutes: 4
number: 31
topic: networking
exams: [cka/networking, ckad/networking]
after: [service-types]
asks: [it-says-bad-address, reach-the-other]
keywords: DNS CoreDNS FQDN search resolv.conf bad address Service namespace resolve
world: add-ons
terms: [term-service-name, term-search-list, term-fqdn, term-nxdomain]
commands:
  - kubectl get services --all-namespaces
  - kubectl exec POD -- cat /etc/resolv.conf
  - kubectl exec POD -- nslookup kubernetes.default.svc.cluster.local
docs: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
  - { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
setup:
  - do:
      kubectl: apply -f bakery.yaml
      files:
        bakery.yaml: |
          apiVersion: v1
          kind: Namespace
          metadata:
            name: bakery
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: bread
            namespace: bakery
          spec:
            selector: { matchLabels: { app: bread } }
            template:
              metadata: { labels: { app: bread } }
              spec:
                containers:
                  - name: bread
                    image: nginx:1.27
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: bread
            namespace: bakery
          spec:
            selector: { app: bread }
            ports: [{ port: 80 }]
    until: { object: "pods/*", has: { status.containerStatuses.0.ready: true }, count: 3 }
  - do:
      kubectl: apply -f two.yaml
      files:
        two.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: baker, namespace: bakery }
          spec: { containers: [{ name: baker, image: "busybox:1.36", command: [sleep, 1d] }] }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: visitor, namespace: default }
          spec: { containers: [{ name: visitor, image: "busybox:1.36", command: [sleep, 1d] }] }
    until: { object: "pods/*", has: { status.containerStatuses.0.ready: true }, count: 5 }
    wait: 2s
steps:
  - question: why-not-for-me
    replaces: [a-bakery, two-who-ask]
    subjects: ["dns:pods/bakery/baker", services/bakery/bread, pods/bakery/baker, pods/default/visitor, "if:pods/bakery/baker", "if:pods/default/visitor"]

  - say: the-baker-finds-it
    replaces: [{ step: to-the-cluster-ip, numbered: no }]
    do: { kubectl: "exec -n bakery baker -- wget -qO- -T 5 http://bread" }
    until: { prints: "Welcome to nginx" }
    subjects: ["dns:pods/bakery/baker", services/bakery/bread, pods/bakery/baker, pods/default/visitor]

  - predict: and-the-visitor
    choose:
      - { value: "0", text: the-page }
      - { value: 1+, text: no-such-name }
    answer: { messages: { message: NXDOMAIN, from: "process/*/kube-system/coredns-*" }, since: the-baker-finds-it, at: a-bad-address }
    wrong: { "0": one-name-for-all }
    subjects: ["dns:pods/default/visitor", services/bakery/bread, pods/bakery/baker, pods/default/visitor, "with:name=bread"]

  - break: ask-the-same
    offer:
      - { text: ask-it, kubectl: "exec visitor -- wget -qO- -T 5 http://bread" }
    subjects: ["dns:pods/default/visitor", services/bakery/bread, pods/bakery/baker, pods/default/visitor, "with:name=bread"]

  - say: a-bad-address
    replaces: [another-name]
    until: { prints: "bad address" }
    subjects: ["dns:pods/default/visitor", services/bakery/bread, pods/bakery/baker, pods/default/visitor]

  - check: first-or-second
    numbered: no
    choose: [1, 2, 4]
    answer: { messages: { message: "A?", from: "process/*/default/visitor/*" }, since: a-bad-address, at: with-its-namespace }
    wrong: { "1": its-own-first }
    subjects: ["dns:pods/default/visitor", services/bakery/bread, pods/bakery/baker, pods/default/visitor, "hide:lookup", "with:name=bread.bakery"]

  - say: with-its-namespace
    replaces: [how-many-names, { step: second-domain, numbered: no }]
    do: { kubectl: "exec visitor -- wget -qO- -T 5 http://bread.bakery" }
    until: { prints: "Welcome to nginx" }
    subjects: ["dns:pods/default/visitor", services/bakery/bread, pods/bakery/baker, pods/default/visitor]

  - say: three-ends
    chapter: end
    subjects: ["dns:pods/default/visitor", services/bakery/bread, pods/bakery/baker, pods/default/visitor]

  - say: back-to-your-app
    added: yes
    do:
      kubectl: "apply -f shop.yaml; sleep 20; kubectl exec -n bakery baker -- nc -z db 6379"
      files: { shop.yaml: "@course-app before 6" }
    until: { prints: "bad address 'db'" }
    subjects: ["dns:pods/bakery/baker", services/default/db, pods/bakery/baker]

  - try: name-the-db
    hints: 1
    manifest:
      file: shop.yaml
      object: Deployment/shop
      fields: [spec.template.spec.containers.0.env.0.name]
      blanks: [spec.template.spec.containers.0.env.0.value]
    solution:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app after 6" }
    checks:
      - { text: from-default, run: "kubectl exec visitor -- nc -z -w 3 $(kubectl get deployment shop -o jsonpath='{.spec.template.spec.containers[0].env[0].value}') 6379" }
      - { text: from-bakery, run: "kubectl exec -n bakery baker -- nc -z -w 3 $(kubectl get deployment shop -o jsonpath='{.spec.template.spec.containers[0].env[0].value}') 6379" }
      - { text: is-a-name, object: deployments.apps/default/shop, has: { spec.template.spec.containers.0.env.0.value: "db*" } }

  - say: by-name
    added: yes
    until: { object: "pods/default/shop-*", has: { spec.containers.0.env.0.name: DB_HOST, status.containerStatuses.0.ready: true }, count: 3 }
    wait: 3s

  - say: from-anywhere
    added: yes
    do: { kubectl: "exec -n bakery baker -- nc -zv db.default 6379" }
    until: { prints: open }
    subjects: ["dns:pods/bakery/baker", services/default/db, pods/bakery/baker]

  - end: your-app
    app: shop.yaml
