steps:
  - say: two-run
    do: { kubectl: "create deployment web --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/web-*", has: { status.phase: Running }, count: 2 }
    subjects: ["pods/default/web-*"]

  - say: all-deleted
    do: { kubectl: "delete pod --all" }
    until: { object: deployments.apps/default/web, has: { status.unavailableReplicas: 2 } }
    show: { table: "pods/default/web-*" }

  - say: there-again
    until: { object: deployments.apps/default/web, has: { status.readyReplicas: 2 } }
    subjects: ["pods/default/web-*"]

  - end: the-wish-goes
    do: { kubectl: "delete deployment web" }
    until: { gone: "pods/default/web-*" }
    show:
      - { output: delete deployment, mark: [deleted] }
      - { table: "pods/default/*" }
