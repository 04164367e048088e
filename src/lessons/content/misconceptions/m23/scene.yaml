steps:
  - say: two-run
    do: { kubectl: "create deployment idea --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/idea-*", has: { status.phase: Running }, count: 2 }
    lights: ["pods/default/idea-*"]

  - say: all-deleted
    do: { kubectl: "delete pod --all" }
    until: { message: POST, from: "kube-controller-manager/*", about: "*/namespaces/default/pods*" }

  - say: there-again
    until: { object: "pods/default/idea-*", has: { status.phase: Running }, count: 2 }
    lights: ["pods/default/idea-*"]

  - end: the-wish-goes
    do: { kubectl: "delete deployment idea" }
    until: { gone: "pods/default/idea-*" }
    lights: ["kube-controller-manager/cp-1"]
