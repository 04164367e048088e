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
setup:
  - do: { kubectl: "run web --image=nginx:1.27" }
    until: { object: pods/default/web, has: { status.phase: Running } }
  - do: { kubectl: "create serviceaccount anna" }
    until: { object: serviceaccounts/default/anna }
  - do: { kubectl: "create token anna" }
    until: { prints: eyJ }
steps:
  - question: who-or-may
    replaces: [something-to-see, an-account, a-token]
    subjects: ["access:serviceaccounts/default/anna", "hide:rules", "with:failures"]

  - predict: does-she-see-pods
    choose:
      - { value: "0", text: she-sees-them }
      - { value: "1+", text: she-is-refused }
    answer: { messages: { message: "403", to: "process/*/headlamp/*" }, at: forbidden }
    wrong: { "0": known-is-not-allowed }
    subjects: ["access:serviceaccounts/default/anna", "hide:rules", "with:command=list pods"]

  - say: forbidden
    do: { dashboard: "sign-in default/anna" }
    until: { message: "403", to: browser }
    subjects: ["access:serviceaccounts/default/anna"]

  - say: a-role
    do: { kubectl: "create rolebinding anna --clusterrole=view --serviceaccount=default:anna" }
    until: { object: rolebindings.rbac.authorization.k8s.io/default/anna }
    subjects: ["access:serviceaccounts/default/anna"]

  - say: now-she-may
    do: { dashboard: "list pods/default" }
    until: { message: "200", to: browser }
    wait: 1s
    subjects: ["access:serviceaccounts/default/anna"]

  - break: away-with-her
    offer:
      - { text: delete-the-account, kubectl: "delete serviceaccount anna" }
    subjects: ["access:serviceaccounts/default/anna", "hide:request", "if:serviceaccounts/default/anna=deleted"]

  - say: it-is-gone
    replaces: [a-name-is-left]
    until: { gone: serviceaccounts/default/anna }
    # kube-apiserver caches a successful token check for 10 s.
    wait: 11s
    subjects: ["access:serviceaccounts/default/anna"]

  - say: unauthorized
    do: { dashboard: "list pods/default" }
    until: { message: "401", to: browser }
    subjects: ["access:serviceaccounts/default/anna"]

  - check: same-name-again
    replaces: [an-account-again]
    do: { kubectl: "create serviceaccount anna" }
    until: { object: serviceaccounts/default/anna }
    choose:
      - { value: "0", text: works-again }
      - { value: "1+", text: still-401 }
    answer: { messages: { message: "401", to: "process/*/headlamp/*" }, since: same-name-again, at: not-the-same }
    wrong: { "0": only-the-name }
    subjects: ["access:serviceaccounts/default/anna", "hide:uid", "with:command=list pods", "with:namespace=default", "if:token"]

  - say: not-the-same
    do: { dashboard: "list pods/default" }
    until: { message: "401", to: browser }
    subjects: ["access:serviceaccounts/default/anna"]

  - end: two-gates
    subjects: ["access:serviceaccounts/default/anna", "hide:request", "with:codes"]
