minutes: 2
number: 3
exams: [cka/workloads]
after: [first-pod]
asks: [get-rid-of-it, the-same-pod]
keywords: ReplicaSet Deployment controller
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
steps:
  - question: who-brings-it-back

  - say: three-asked
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop }
    lights: [kubectl]

  - say: three-run
    chapter: start
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
    names: { pod: metadata.name }

  - predict: how-many-then
    choose: [2, 3]
    answer: { count: "pods/default/shop-*", has: { status.phase: Running }, at: it-runs }
    wrong: { "2": M23 }
    lights: ["pods/default/{pod}"]

  - say: marked
    chapter: control
    do: { kubectl: "delete pod {pod} --wait=false" }
    until: { object: "pods/default/{pod}", has: { metadata.deletionTimestamp: "*" } }

  - say: replaced
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    lights: ["kube-controller-manager/cp-1"]

  - say: it-runs
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }

  - check: who-made-it
    click: part
    answer: { sender: { message: POST, about: "*/namespaces/default/pods*" } }
    wrong: { kube-scheduler: M03, etcd: M06, kubelet: M10 }

  - break: stop-who-counts
    chapter: control
    offer:
      - { text: stop-it, stop: kube-controller-manager/cp-1 }

  - say: it-is-off
    lights: ["kube-controller-manager/cp-1"]

  - say: nobody-counts
    do: { kubectl: "delete pod {new} --wait=false" }
    until: { gone: "pods/default/{new}" }

  - end: it-counts-again
    do: { heal: all }
