minutes: 2
number: 3
exams: [cka/workloads]
after: [first-pod]
asks: [get-rid-of-it, the-same-pod]
keywords: ReplicaSet Deployment controller
terms: [term-desired, term-controller, term-reconcile, term-replicaset]
commands:
  - kubectl create deployment shop --image=nginx:1.27 --replicas=3
  - kubectl delete pod -l app=shop
  - kubectl get pods -l app=shop -o wide
  - kubectl delete deployment shop
docs: https://kubernetes.io/docs/concepts/architecture/controller/
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
steps:
  - question: who-brings-it-back
    view: architecture

  - say: three-asked
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop }
    show: { yaml: deployments.apps/default/shop, mark: [spec.replicas], context: [spec.template.spec.containers.0.image] }

  - say: three-run
    chapter: start
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
    names: { pod: metadata.name }
    subjects: ["pods/default/shop-*"]

  - predict: how-many-then
    choose: [2, 3]
    answer: { count: "pods/default/shop-*", has: { status.phase: Running }, at: it-runs }
    wrong: { "2": M23 }
    subjects: ["pods/default/{pod}"]

  - say: marked
    chapter: control
    do: { kubectl: "delete pod {pod} --wait=false" }
    until: { object: "pods/default/{pod}", has: { metadata.deletionTimestamp: "*" } }
    subjects: ["pods/default/{pod}"]

  - say: compared
    numbered: no
    until: { message: POST, from: "kube-controller-manager/*", about: "*/namespaces/default/pods*" }
    xray: { part: kube-controller-manager, about: "controller:replicaset POST" }
    subjects: [watch, desired, actual]

  - say: replaced
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    xray: { part: kube-controller-manager, about: "controller:replicaset POST" }
    subjects: [write, "pods/default/{new}"]

  - say: it-runs
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }
    subjects: ["pods/default/{new}", "pods/default/{pod}"]

  - say: old-pod-gone
    numbered: no
    until: { gone: "pods/default/{pod}" }
    subjects: ["pods/default/shop-*"]

  - check: who-made-it
    click: part
    answer: { sender: { message: POST, about: "*/namespaces/default/pods*" } }
    wrong: { kube-scheduler: M03, etcd: M06, kubelet: M10 }
    subjects: ["pods/default/{new}"]

  - break: stop-who-counts
    chapter: control
    offer:
      - { text: stop-it, stop: kube-controller-manager/cp-1 }
    subjects: [kube-controller-manager]

  - say: it-is-off
    subjects: [kube-controller-manager, "pods/default/shop-*"]

  - say: nobody-counts
    do: { kubectl: "delete pod {new} --wait=false" }
    until: { gone: "pods/default/{new}" }
    xray: { part: kube-controller-manager, about: "controller:replicaset" }
    subjects: [stopped, desired, actual]

  - say: catches-up
    numbered: no
    do: { heal: all }
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    xray: { part: kube-controller-manager, about: "controller:replicaset POST" }
    subjects: [desired, actual, write]

  - end: it-counts-again
