steps:
  - say: no-controllers
    do: { stop: kube-controller-manager/cp-1 }
    lights: ["kube-controller-manager/cp-1"]

  - say: only-stored
    do: { kubectl: "create deployment idea --image=nginx:1.27 --replicas=2" }
    until: { object: deployments.apps/default/idea }
    lights: [etcd-1, etcd-2, etcd-3]

  - end: now-it-happens
    do: { heal: all }
    until: { object: "pods/default/idea-*", count: 2 }
    lights: ["pods/default/idea-*", "kube-controller-manager/cp-1"]
