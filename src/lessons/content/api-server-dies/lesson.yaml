minutes: 2
number: 40
exams: [cka/architecture]
after: [it-comes-back]
asks: [are-my-pods-alive, what-is-impossible]
keywords: kube-apiserver control plane down
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
steps:
  - question: do-the-apps-die

  - say: two-run
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
    lights: ["pods/default/shop-*"]

  - predict: how-many-run-on
    chapter: control
    choose: [0, 2]
    answer: { running: "default/shop-*", at: no-answer }
    wrong: { "0": M12 }

  - break: switch-it-off
    offer:
      - { text: crash-it, crash: kube-apiserver/cp-1 }

  - say: it-is-gone
    lights: ["pods/default/shop-*"]

  - say: no-answer
    do: { kubectl: "scale deployment shop --replicas=4" }
    until: { prints: "to the server" }
    lights: ["pods/default/shop-*"]

  - check: two-or-four
    choose: [2, 4]
    answer: { count: "pods/default/shop-*", at: it-is-back }
    wrong: { "4": not-stored }

  - say: it-is-back
    do: { heal: all }
    until: { message: "2*", from: "kube-apiserver/cp-1", to: "kubelet/*" }

  - end: the-only-way-in
