steps:
  - say: two-pods
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    subjects: ["pods/default/shop-*"]

  - say: power-cut
    do: { power-off: node-1 }
    until: { object: nodes/node-1, has: { status.conditions.3.status: Unknown } }
    subjects: [nodes/node-1]

  - end: five-minutes
    until: { object: "pods/default/shop-*", count: 4 }
    subjects: ["pods/default/shop-*"]
