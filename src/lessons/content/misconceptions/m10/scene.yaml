steps:
  - say: two-run
    do: { kubectl: "create deployment web --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/web-*", has: { status.phase: Running }, count: 2 }
    names: { pod: metadata.name }
    subjects: ["pods/default/web-*"]

  - say: no-controllers
    do: { stop: kube-controller-manager/cp-1 }
    subjects: [kube-controller-manager]

  - say: one-is-left
    do: { kubectl: "delete pod {pod}" }
    until: { gone: "pods/default/{pod}" }
    subjects: ["pods/default/web-*"]

  - end: two-again
    do: { heal: all }
    until: { object: "pods/default/web-*", has: { status.phase: Running }, count: 2 }
    subjects: ["pods/default/web-*", kube-controller-manager]
