minutes: 2
number: 40
topic: control-plane
exams: [cka/architecture]
after: [it-comes-back]
asks: [are-my-pods-alive, what-is-impossible]
keywords: kube-apiserver control plane down
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
terms: [term-api-server, term-control-plane, term-stateless]
commands:
  - kubectl cluster-info
  - kubectl get --raw='/readyz?verbose'
  - kubectl -n kube-system get pods -l component=kube-apiserver
docs: https://kubernetes.io/docs/concepts/architecture/
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
    wait: 1s
steps:
  - question: do-the-apps-die
    replaces: [two-run]
    subjects: ["connection:kubectl", "hide:path", control-plane, "pods/default/shop-*", deployments.apps/default/shop]

  - predict: how-many-run-on
    chapter: control
    choose: [0, 2]
    answer: { running: "default/shop-*", at: no-answer }
    wrong: { "0": M12 }
    subjects: ["connection:kubectl", "hide:path", control-plane, "pods/default/shop-*", deployments.apps/default/shop]

  - break: switch-it-off
    offer:
      - { text: crash-it, crash: kube-apiserver/cp-1 }
    subjects: ["connection:kubectl", "hide:path", control-plane, "pods/default/shop-*", deployments.apps/default/shop]

  - say: it-is-gone
    subjects: ["connection:kubectl", "hide:path", control-plane, "pods/default/shop-*", deployments.apps/default/shop]

  - say: no-answer
    do: { kubectl: "scale deployment shop --replicas=4" }
    until: { prints: "to the server" }
    subjects: ["connection:kubectl", "hide:path", control-plane, "pods/default/shop-*", deployments.apps/default/shop]

  - check: two-or-four
    choose: [2, 4]
    answer: { count: "pods/default/shop-*", at: it-is-back }
    wrong: { "4": not-stored }
    subjects: ["connection:kubectl", "hide:path", control-plane, "pods/default/shop-*", deployments.apps/default/shop]

  - say: it-is-back
    do: { heal: all }
    until: { message: "2*", from: "kube-apiserver/cp-1", to: "kubelet/*" }
    subjects: ["connection:kubectl", "hide:path", control-plane, "pods/default/shop-*", deployments.apps/default/shop]

  - end: the-only-way-in
    subjects: ["recall:no-answer"]
