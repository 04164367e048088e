steps:
  - say: one-pod
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { message: ADDED, to: kube-scheduler/cp-1, about: pods/default/web }
    subjects: [kube-scheduler, kube-apiserver~kube-scheduler]

  - end: five-more
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=5" }
    until: { object: "pods/default/shop-*", has: { spec.nodeName: "*" }, count: 5 }
    names: { asked: { messages: { message: GET, from: kube-scheduler/cp-1, about: "/api/v1/pods?*" } } }
    subjects: ["pods/default/shop-*", kube-scheduler, kube-apiserver~kube-scheduler]
