minutes: 3
number: 14
topic: api
exams: [cka/architecture, ckad/configuration]
after: [who-talks-to-whom]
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
  - { object: pods/default/shop, has: { status.phase: Running } }
steps:
  - question: what-stands-between
    view: architecture

  - say: it-gets-through
    chapter: store
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { prints: created }
    subjects: ["gate:request", "gate:response"]

  - say: access-checks
    numbered: no
    subjects: ["gate:authentication", "gate:authorization"]

  - say: more-than-you-wrote
    until: { object: pods/default/web, has: { spec.serviceAccountName: "*" } }
    names: { account: spec.serviceAccountName }
    subjects: ["gate:mutation"]

  - say: checked-and-stored
    numbered: no
    until: { object: pods/default/web, has: { status.phase: Running } }
    subjects: ["gate:validation", "gate:admission", "gate:storage"]

  - say: a-strict-rule
    do: { kubectl: "label namespace default pod-security.kubernetes.io/enforce=restricted" }
    until: { prints: "labeled" }
    show: { yaml: namespaces/default, mark: [metadata.labels.pod-security.kubernetes.io/enforce] }

  - predict: two-mistakes
    chapter: ask
    choose:
      - { value: "1+", text: the-name }
      - { value: "0", text: the-rule }
    answer: { messages: { message: "422", to: kubectl }, at: name-first }
    wrong: { "0": one-after-the-other }
    show: { yaml: namespaces/default, mark: [metadata.labels.pod-security.kubernetes.io/enforce] }

  - say: name-first
    do: { kubectl: "run Shop --image=nginx:1.27" }
    until: { prints: "is invalid" }
    subjects: ["gate:validation", "gate:response"]

  - break: proper-name
    offer:
      - { text: small-letter, kubectl: "run shop --image=nginx:1.27" }
    subjects: ["gate:validation"]

  - say: then-the-rule
    until: { prints: Forbidden }
    subjects: ["gate:admission", "gate:response"]

  - check: how-many-stored
    chapter: store
    choose: [1, 2, 3]
    answer: { count: "pods/default/*" }
    wrong: { "2": nothing-left, "3": nothing-left }
    subjects: ["gate:admission"]

  - say: rule-is-off
    do: { kubectl: "label namespace default pod-security.kubernetes.io/enforce-" }
    until: { prints: "unlabeled" }
    show:
      - { yaml: namespaces/default, mark: [metadata.labels.pod-security.kubernetes.io/enforce] }
      - { table: "pods/default/*", mark: [web] }

  - say: now-admitted
    numbered: no
    do: { kubectl: "run shop --image=nginx:1.27" }
    until: { prints: pod/shop created }
    subjects: ["gate:storage", "gate:response"]

  - end: gate-by-gate
    subjects: ["gate:request", "gate:response"]
