steps:
  - say: no-scheduler
    do: { stop: kube-scheduler/cp-1 }
    lights: ["kube-scheduler/cp-1"]

  - say: made-anyway
    do: { kubectl: "create deployment idea --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/idea-*", count: 2 }
    lights: ["pods/default/idea-*", "kube-controller-manager/cp-1"]

  - end: found-by-itself
    do: { heal: all }
    until: { object: "pods/default/idea-*", has: { spec.nodeName: "*" }, count: 2 }
    lights: ["pods/default/idea-*", "kube-scheduler/cp-1"]
