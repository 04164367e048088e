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
    subjects: ["dashboard:browser", "pods/default/shop-*"]

  - say: a-token
    do: { kubectl: "create token viewer -n headlamp" }
    until: { prints: eyJ }
    subjects: ["dashboard:browser", "pods/default/shop-*", "hide:verdict"]

  - say: signed-in
    do: { dashboard: "sign-in headlamp/viewer" }
    until: { message: "200", to: browser, about: "*/pods*" }
    subjects: ["dashboard:browser", "pods/default/shop-*", "hide:verdict"]

  - predict: click-delete
    choose:
      - { value: "1", text: it-stays }
      - { value: "0", text: it-is-gone }
    answer: { count: deployments.apps/default/shop, at: refused }
    wrong: { "0": M35 }
    subjects: ["dashboard:browser", "pods/default/shop-*", "hide:click", "hide:verdict", "with:delete"]

  - say: refused
    do: { dashboard: "delete deployments.apps/default/shop" }
    until: { message: "403", to: browser }
    subjects: ["dashboard:browser", "pods/default/shop-*", "with:kubectl"]

  - check: who-refused
    number: 10
    choose: [{ value: dashboard, text: by-headlamp }, { value: kube-apiserver, text: by-apiserver }]
    answer: { sender: { message: "403", to: "process/*/headlamp/*" } }
    wrong: { dashboard: only-forwards }
    subjects: ["dashboard:browser", "pods/default/shop-*", "hide:checks", "if:apiserver", "if:pods/headlamp/*"]

  - break: take-it-away
    offer:
      - { text: no-dashboard, kubectl: "scale deployment headlamp -n headlamp --replicas=0" }
    subjects: ["dashboard:browser", "pods/default/shop-*", "hide:click", "if:pods/headlamp/*=deleted"]

  - say: page-is-gone
    until: { gone: "pods/headlamp/headlamp-*" }
    subjects: ["dashboard:browser", "pods/default/shop-*"]

  - say: kubectl-still-works
    numbered: no
    do: { kubectl: "scale deployment shop --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    subjects: ["dashboard:browser", "pods/default/shop-*", kubectl]

  - end: only-the-page
    subjects: ["recall:refused"]
