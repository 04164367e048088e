minutes: 3
number: 15
topic: api
exams: [cka/architecture, ckad/configuration]
after: [just-a-client]
asks: [which-one-is-it, what-may-it-do]
keywords: RBAC 401 Unauthorized 403 Forbidden ServiceAccount token RoleBinding authentication authorization
world: standard+dashboard
terms: [term-401, term-403, term-service-account, term-role-binding]
commands:
  - kubectl auth whoami
  - kubectl auth can-i --list
  - kubectl get rolebindings -A -o wide
  - kubectl get pods --as=system:serviceaccount:default:default
docs: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
goal:
  - { object: pods/default/web, has: { status.phase: Running } }
  - { object: serviceaccounts/default/anna }
steps:
  - question: who-or-may
    subjects: [kube-apiserver]

  - say: something-to-see
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { object: pods/default/web, has: { status.phase: Running } }
    subjects: ["gate:authentication", "gate:authorization"]

  - say: an-account
    do: { kubectl: "create serviceaccount anna" }
    until: { object: serviceaccounts/default/anna }
    names: { uid: metadata.uid }
    show: { yaml: serviceaccounts/default/anna, mark: [metadata.name, metadata.uid] }

  - say: a-token
    do: { kubectl: "create token anna" }
    until: { prints: eyJ }
    show: { output: "create token" }

  - predict: does-she-see-pods
    choose:
      - { value: "0", text: she-sees-them }
      - { value: "1+", text: she-is-refused }
    answer: { messages: { message: "403", to: "process/*/headlamp/*" }, at: forbidden }
    wrong: { "0": known-is-not-allowed }
    xray: { part: dashboard }
    subjects: [sign-in]

  - say: forbidden
    do: { dashboard: "sign-in default/anna" }
    until: { message: "403", to: browser }
    subjects: ["gate:authorization", "gate:response"]

  - say: a-role
    do: { kubectl: "create rolebinding anna --clusterrole=view --serviceaccount=default:anna" }
    until: { object: rolebindings.rbac.authorization.k8s.io/default/anna }
    view: objects
    subjects: [serviceaccounts/default/anna, rolebindings.rbac.authorization.k8s.io/default/anna, clusterroles.rbac.authorization.k8s.io/view]

  - say: now-she-may
    do: { dashboard: "list pods/default" }
    until: { message: "200", to: browser }
    subjects: ["gate:authentication", "gate:authorization"]

  - break: away-with-her
    offer:
      - { text: delete-the-account, kubectl: "delete serviceaccount anna" }
    subjects: ["gate:authentication", "gate:authorization"]

  - say: it-is-gone
    until: { gone: serviceaccounts/default/anna }
    view: objects
    subjects: [serviceaccounts/default/anna]

  - say: a-name-is-left
    do: { terminal: "sleep 10; kubectl get rolebindings" }
    until: { prints: anna }
    view: objects
    subjects: [rolebindings.rbac.authorization.k8s.io/default/anna, serviceaccounts/default/anna]

  - say: unauthorized
    do: { dashboard: "list pods/default" }
    until: { message: "401", to: "process/*/headlamp/*" }
    subjects: ["gate:authentication", "gate:response"]

  - check: same-name-again
    choose:
      - { value: "0", text: works-again }
      - { value: "1+", text: still-401 }
    answer: { messages: { message: "401", to: "process/*/headlamp/*" }, since: same-name-again, at: not-the-same }
    wrong: { "0": only-the-name }
    view: objects
    subjects: [serviceaccounts/default/anna, rolebindings.rbac.authorization.k8s.io/default/anna]

  - say: an-account-again
    do: { kubectl: "create serviceaccount anna" }
    until: { object: serviceaccounts/default/anna }
    show: { yaml: serviceaccounts/default/anna, mark: [metadata.uid] }

  - say: not-the-same
    do: { dashboard: "list pods/default" }
    until: { message: "401", to: "process/*/headlamp/*" }
    subjects: ["gate:authentication", "gate:response"]

  - end: two-gates
