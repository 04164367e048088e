minutes: 3
number: 13
topic: api
exams: [cka/architecture, ckad/configuration]
after: [first-pod]
asks: [it-says-forbidden, dashboard-is-down]
keywords: Dashboard Headlamp web UI RBAC 403 Forbidden token ServiceAccount sign in login
world: standard+dashboard
terms: [term-dashboard, term-token, term-rbac]
commands:
  - kubectl create token default --duration=10m
  - kubectl auth can-i delete deployments
  - kubectl describe clusterrole view
  - kubectl get pods -v=6
docs: https://headlamp.dev/docs/latest/installation/in-cluster/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
setup:
  - until: { object: deployments.apps/headlamp/headlamp, has: { status.readyReplicas: 1 } }
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
steps:
  - question: has-it-power
    replaces: [a-page-in-a-pod, two-pods]
    subjects: [browser, "pods/headlamp/headlamp-*", "pods/default/shop-*"]

  - say: a-token
    do: { kubectl: "create token viewer -n headlamp" }
    until: { prints: eyJ }
    show: { yaml: "clusterrolebindings.rbac.authorization.k8s.io/*viewer*", mark: [roleRef.name, subjects.0.name] }

  - say: signed-in
    do: { dashboard: "sign-in headlamp/viewer" }
    until: { message: "200", to: browser, about: "*/pods*" }
    subjects: [request, identity, kubectl-equivalent]
    xray: { part: dashboard }

  - predict: click-delete
    choose:
      - { value: "1", text: it-stays }
      - { value: "0", text: it-is-gone }
    answer: { count: deployments.apps/default/shop, at: refused }
    wrong: { "0": M35 }
    subjects: [browser, "pods/headlamp/headlamp-*", deployments.apps/default/shop]

  - say: refused
    do: { dashboard: "delete deployments.apps/default/shop" }
    until: { message: "403", to: browser }
    subjects: [browser, "gate:authorization", "gate:response"]

  - break: take-it-away
    offer:
      - { text: no-dashboard, kubectl: "scale deployment headlamp -n headlamp --replicas=0" }
    subjects: [browser, "pods/headlamp/headlamp-*"]

  - say: page-is-gone
    until: { gone: "pods/headlamp/headlamp-*" }
    subjects: [deployments.apps/headlamp/headlamp, deployments.apps/default/shop, "pods/default/shop-*"]

  - check: who-refused
    click: part
    answer: { sender: { message: "403", to: "process/*/headlamp/*" } }
    subjects: [deployments.apps/default/shop]

  - say: kubectl-still-works
    numbered: no
    do: { kubectl: "scale deployment shop --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    subjects: [kubectl~kube-apiserver, "pods/default/shop-*"]

  - end: only-the-page
    subjects: [kubectl~kube-apiserver, "pods/default/shop-*"]
