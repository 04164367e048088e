steps:
  - say: two-run
    do: { kubectl: "create deployment idea --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/idea-*", has: { status.phase: Running }, count: 2 }
    names: { pod: metadata.name }
    lights: ["pods/default/idea-*"]

  - say: no-controllers
    do: { stop: kube-controller-manager/cp-1 }
    lights: ["kube-controller-manager/cp-1"]

  - say: one-is-left
    do: { kubectl: "delete pod {pod}" }
    until: { gone: "pods/default/{pod}" }
    lights: ["pods/default/idea-*"]

  - end: two-again
    do: { heal: all }
    until: { object: "pods/default/idea-*", has: { status.phase: Running }, count: 2 }
    lights: ["pods/default/idea-*", "kube-controller-manager/cp-1"]
