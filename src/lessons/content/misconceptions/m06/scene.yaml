steps:
  - say: no-controllers
    do: { stop: kube-controller-manager/cp-1 }
    subjects: [kube-controller-manager, etcd]

  - say: only-stored
    do: { kubectl: "create deployment web --image=nginx:1.27 --replicas=2" }
    until: { object: deployments.apps/default/web }
    show:
      - { table: deployments.apps/default/web, mark: [web] }
      - { table: "pods/default/*" }

  - end: now-it-happens
    do: { heal: all }
    until: { object: "pods/default/web-*", count: 2 }
    subjects: ["pods/default/web-*", kube-controller-manager]
