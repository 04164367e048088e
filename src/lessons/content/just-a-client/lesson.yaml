minutes: 3
number: 13
exams: [cka/architecture, ckad/configuration]
after: [first-pod]
asks: [it-says-forbidden, dashboard-is-down]
keywords: Dashboard Headlamp web UI RBAC 403 Forbidden token ServiceAccount sign in login
world: standard+dashboard
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
steps:
  - question: has-it-power

  - say: a-page-in-a-pod
    until: { object: deployments.apps/headlamp/headlamp, has: { status.readyReplicas: 1 } }
    lights: ["pods/headlamp/headlamp-*"]

  - say: two-pods
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    lights: ["pods/default/shop-*"]

  - say: a-token
    do: { kubectl: "create token viewer -n headlamp" }
    until: { message: "201", to: kubectl }

  - say: signed-in
    do: { dashboard: "sign-in headlamp/viewer" }
    until: { message: GET, from: "process/*/headlamp/*", to: "kube-apiserver/*" }
    lights: [browser]

  - predict: click-delete
    choose:
      - { value: "1", text: it-stays }
      - { value: "0", text: it-is-gone }
    answer: { count: deployments.apps/default/shop, at: refused }
    wrong: { "0": M35 }

  - say: refused
    do: { dashboard: "delete deployments.apps/default/shop" }
    until: { message: "403", from: "kube-apiserver/*", to: "process/*/headlamp/*" }

  - break: take-it-away
    offer:
      - { text: no-dashboard, kubectl: "scale deployment headlamp -n headlamp --replicas=0" }

  - say: page-is-gone
    until: { gone: "pods/headlamp/headlamp-*" }

  - check: who-refused
    click: part
    answer: { sender: { message: "403", to: "process/*/headlamp/*" } }

  - end: only-the-page
    do: { kubectl: "scale deployment shop --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    lights: ["pods/default/shop-*"]
