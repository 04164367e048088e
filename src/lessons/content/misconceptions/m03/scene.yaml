steps:
  - say: no-scheduler
    do: { stop: kube-scheduler/cp-1 }
    subjects: [kube-scheduler]

  - say: made-anyway
    do: { kubectl: "create deployment web --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/web-*", count: 2 }
    subjects: ["pods/default/web-*", kube-controller-manager, kube-controller-manager~kube-apiserver]

  - end: found-by-itself
    do: { heal: all }
    until: { object: "pods/default/web-*", has: { spec.nodeName: "*" }, count: 2 }
    subjects: ["pods/default/web-*", kube-scheduler, kube-scheduler~kube-apiserver]
