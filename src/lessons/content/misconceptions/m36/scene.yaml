steps:
  - say: one-pod
    do: { kubectl: "run idea --image=nginx:1.27" }
    until: { message: ADDED, to: kube-scheduler/cp-1, about: pods/default/idea }
    lights: ["kube-scheduler/cp-1"]

  - end: five-more
    do: { kubectl: "create deployment crowd --image=nginx:1.27 --replicas=5" }
    until: { object: "pods/default/crowd-*", has: { spec.nodeName: "*" }, count: 5 }
    names: { asked: { messages: { message: GET, from: kube-scheduler/cp-1, about: "/api/v1/pods?*" } } }
    lights: ["pods/default/crowd-*", "kube-scheduler/cp-1"]
