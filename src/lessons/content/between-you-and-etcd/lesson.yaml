minutes: 3
number: 14
topic: api
exams: [cka/architecture, ckad/configuration]
after: [power-on]
asks: [why-refused, more-than-i-wrote]
keywords: admission validation defaulting authentication authorization PodSecurity 422 403 request pipeline
terms: [term-authentication, term-authorization, term-admission, term-validation]
commands:
  - kubectl auth whoami
  - kubectl run web --image=nginx --dry-run=server -o yaml
  - kubectl run Shop --image=nginx --dry-run=server
  - kubectl get namespaces --show-labels
docs: https://kubernetes.io/docs/concepts/security/controlling-access/
goal:
  - { object: pods/default/web }
setup:
  - do: { kubectl: "run web --image=nginx:1.27" }
    until: { message: Txn, from: "kube-apiserver/*", about: "*pods*web*" }
steps:
  - question: what-stands-between
    subjects: ["gate:request"]

  - say: access-checks
    numbered: no
    replaces: [it-gets-through]
    chapter: store
    subjects: ["gate:authentication", "gate:authorization"]

  - say: more-than-you-wrote
    subjects: ["gate:mutation"]

  - say: checked-and-stored
    numbered: no
    until: { prints: created }
    subjects: ["gate:validation", "gate:admission", "gate:storage", "gate:response"]

  - predict: two-mistakes
    replaces: [a-strict-rule]
    chapter: ask
    do: { kubectl: "label namespace default pod-security.kubernetes.io/enforce=restricted" }
    until: { prints: "labeled" }
    choose:
      - { value: "1+", text: the-name }
      - { value: "0", text: the-rule }
    answer: { messages: { message: "422", to: kubectl }, at: name-first }
    wrong: { "0": one-after-the-other }
    subjects: ["gate:validation", "gate:admission", "with:pod=Shop", "with:invalid", "with:violation"]

  - say: name-first
    do: { kubectl: "run Shop --image=nginx:1.27" }
    until: { prints: "is invalid" }
    subjects: ["gate:validation", "gate:response"]

  - check: how-many-stored
    number: 9
    chapter: store
    choose: [1, 2]
    answer: { count: "pods/default/*", at: then-the-rule }
    wrong: { "2": nothing-left }
    subjects: ["gate:storage", "with:pod=shop", "with:violation"]

  - break: proper-name
    offer:
      - { text: small-letter, kubectl: "run shop --image=nginx:1.27" }
    subjects: ["gate:request", "with:pod=shop", "with:violation"]

  - say: then-the-rule
    replaces: [rule-is-off, { step: now-admitted, numbered: no }]
    until: { prints: Forbidden }
    subjects: ["gate:admission", "gate:response"]

  - end: gate-by-gate
    subjects: ["recall:checked-and-stored"]
