minutes: 3
number: 40
topic: control-plane
exams: [cka/architecture, cka/troubleshooting]
after: [it-comes-back]
asks: [are-my-pods-alive, what-is-impossible, do-users-notice, and-then-a-node]
keywords: kube-apiserver control plane down etcd traffic Service data plane
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
terms: [term-api-server, term-control-plane, term-data-plane, term-stateless]
commands:
  - kubectl cluster-info
  - kubectl get --raw='/readyz?verbose'
  - kubectl -n kube-system get pods -l component=kube-apiserver
docs: https://kubernetes.io/docs/concepts/architecture/
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/shop-*", has: { status.phase: Running } }
    names: { entrance: status.hostIP }
  - until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
    names: { second: spec.nodeName }
  - do: { kubectl: "create service nodeport shop --tcp=80 --node-port=30080" }
    added: yes
    wait: 3s
  - do: { traffic: "http://{entrance}:30080/", per-second: 5 }
    added: yes
    wait: 5s
steps:
  - question: do-the-apps-die
    replaces: [two-run]
    subjects: ["components:cluster", clients, deployments.apps/default/shop, "pods/default/shop-*", "if:plane=failing"]

  - predict: how-many-run-on
    chapter: control
    choose: [0, 2]
    answer: { running: "default/shop-*", at: no-answer }
    wrong: { "0": M12 }
    subjects: ["components:cluster", clients, deployments.apps/default/shop, "pods/default/shop-*", "if:apiserver=failing"]

  - break: switch-it-off
    offer:
      - { text: crash-it, crash: kube-apiserver/cp-1 }
    subjects: ["components:cluster", clients, deployments.apps/default/shop, "pods/default/shop-*", "if:apiserver=failing"]

  - say: it-is-gone
    wait: 8s
    subjects: ["components:cluster", clients, deployments.apps/default/shop, "pods/default/shop-*"]

  - say: no-answer
    do: { kubectl: "scale deployment shop --replicas=4" }
    until: { prints: "to the server" }
    subjects: ["components:cluster", clients, deployments.apps/default/shop, "pods/default/shop-*"]

  - say: node-fails
    numbered: no
    added: yes
    do: { power-off: "{second}" }
    wait: 70s
    subjects: ["components:cluster", clients, deployments.apps/default/shop, "pods/default/shop-*"]

  - check: two-or-four
    choose: [2, 4]
    answer: { count: "pods/default/shop-*", at: it-is-back }
    wrong: { "4": not-stored }
    subjects: ["components:cluster", clients, deployments.apps/default/shop, "pods/default/shop-*", "if:apiserver=restarted"]

  - say: it-is-back
    do: { heal: all }
    until: { message: "2*", from: "kube-apiserver/cp-1", to: "kubelet/*" }
    subjects: ["components:cluster", clients, deployments.apps/default/shop, "pods/default/shop-*"]
    wait: 110s

  - end: the-only-way-in
    subjects: ["recall:no-answer"]
