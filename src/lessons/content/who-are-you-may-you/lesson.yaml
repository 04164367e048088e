minutes: 3
number: 15
exams: [cka/architecture, ckad/configuration]
after: [just-a-client]
asks: [which-one-is-it, what-may-it-do]
keywords: RBAC 401 Unauthorized 403 Forbidden ServiceAccount token RoleBinding authentication authorization
world: standard+dashboard
goal:
  - { object: pods/default/web, has: { status.phase: Running } }
  - { object: serviceaccounts/default/anna }
steps:
  - question: who-or-may

  - say: something-to-see
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { object: pods/default/web, has: { status.phase: Running } }

  - say: an-account
    view: objects
    do: { kubectl: "create serviceaccount anna" }
    until: { object: serviceaccounts/default/anna }

  - say: a-token
    do: { kubectl: "create token anna" }
    until: { message: "201", to: kubectl }

  - predict: does-she-see-pods
    choose:
      - { value: "0", text: she-sees-them }
      - { value: "1+", text: she-is-refused }
    answer: { messages: { message: "403", to: "process/*/headlamp/*" }, at: forbidden }
    wrong: { "0": known-is-not-allowed }
    lights: [browser]

  - say: forbidden
    do: { dashboard: "sign-in default/anna" }
    until: { message: "403", to: "process/*/headlamp/*" }

  - say: a-role
    view: objects
    do: { kubectl: "create rolebinding anna --clusterrole=view --serviceaccount=default:anna" }
    until: { object: rolebindings.rbac.authorization.k8s.io/default/anna }

  - say: now-she-may
    do: { dashboard: "list pods/default" }
    until: { message: "200", to: "process/*/headlamp/*" }

  - break: away-with-her
    offer:
      - { text: delete-the-account, kubectl: "delete serviceaccount anna" }

  - say: it-is-gone
    view: objects
    until: { gone: serviceaccounts/default/anna }

  - say: a-name-is-left
    view: objects
    do: { terminal: "sleep 10; kubectl get rolebindings" }
    until: { prints: anna }
    lights: [kubectl]

  - say: unauthorized
    do: { dashboard: "list pods/default" }
    until: { message: "401", to: "process/*/headlamp/*" }

  - check: same-name-again
    choose:
      - { value: "0", text: works-again }
      - { value: "1+", text: still-401 }
    answer: { messages: { message: "401", to: "process/*/headlamp/*" }, since: same-name-again, at: not-the-same }
    wrong: { "0": only-the-name }

  - say: an-account-again
    do: { kubectl: "create serviceaccount anna" }
    until: { object: serviceaccounts/default/anna }

  - say: not-the-same
    do: { dashboard: "list pods/default" }
    until: { message: "401", to: "process/*/headlamp/*" }

  - end: two-gates
