minutes: 2
number: 40b
exams: [cka/architecture]
after: [api-server-dies]
asks: [do-they-elect, one-of-three-died]
keywords: kube-apiserver load balancer high availability HA control plane
world: ha
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running }, count: 4 }
steps:
  - question: what-is-lost
    lights: [kube-apiserver/cp-1, kube-apiserver/cp-2, kube-apiserver/cp-3]

  - say: one-address
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
    lights: [load-balancer]

  - predict: does-it-answer
    choose:
      - { value: "4", text: it-answers }
      - { value: "2", text: it-does-not }
    answer: { count: "pods/default/shop-*", at: four-run }
    wrong: { "2": no-state }

  - break: one-dies
    offer:
      - { text: crash-1, crash: kube-apiserver/cp-1 }
      - { text: crash-2, crash: kube-apiserver/cp-2 }
      - { text: crash-3, crash: kube-apiserver/cp-3 }

  - say: clients-go-on
    until: { message: GET, from: "kubelet/*", to: "kube-apiserver/*" }
    lights: [load-balancer]

  - say: four-run
    do: { kubectl: "scale deployment shop --replicas=4" }
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 4 }

  - say: no-address
    do: { stop: load-balancer }
    lights: [load-balancer]

  - say: nobody-gets-in
    do: { kubectl: "get pods" }
    until: { prints: "to the server" }
    lights: [load-balancer]

  - check: how-many-run
    choose: [0, 4]
    answer: { running: "default/shop-*" }
    wrong: { "0": M12 }

  - say: all-back
    do: { heal: all }
    until: { message: "2*", from: "kube-apiserver/*", to: "kubelet/*" }

  - end: state-is-elsewhere
