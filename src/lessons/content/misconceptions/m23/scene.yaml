steps:
  - say: two-run
    do: { kubectl: "create deployment web --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/web-*", has: { status.phase: Running }, count: 2 }
    view: objects
    subjects: [deployments.apps/default/web, "pods/default/web-*"]

  - say: all-deleted
    do: { kubectl: "delete pod --all" }
    until: { message: POST, from: "kube-controller-manager/*", about: "*/namespaces/default/pods*" }
    xray: { part: kube-controller-manager, about: "controller:replicaset POST" }
    subjects: [desired, actual, write]

  - say: there-again
    until: { object: "pods/default/web-*", has: { status.phase: Running }, count: 2 }
    view: objects
    subjects: ["pods/default/web-*"]

  - end: the-wish-goes
    do: { kubectl: "delete deployment web" }
    until: { gone: "pods/default/web-*" }
    show:
      - { output: delete deployment, mark: [deleted] }
      - { table: "pods/default/*" }
