minutes: 3
number: 14
exams: [cka/architecture, ckad/configuration]
after: [who-talks-to-whom]
asks: [why-refused, more-than-i-wrote]
keywords: admission validation defaulting authentication authorization PodSecurity 422 403 request pipeline
goal:
  - { object: pods/default/shop, has: { status.phase: Running } }
steps:
  - question: what-stands-between

  - say: it-gets-through
    chapter: store
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { message: Txn, from: "kube-apiserver/*", to: "etcd-*", about: "*pods/default/web*" }

  - say: more-than-you-wrote
    until: { object: pods/default/web, has: { spec.serviceAccountName: "*" } }
    names: { account: spec.serviceAccountName, policy: spec.restartPolicy }

  - say: a-strict-rule
    do: { kubectl: "label namespace default pod-security.kubernetes.io/enforce=restricted" }
    until: { prints: "labeled" }
    lights: [kubectl]

  - predict: two-mistakes
    chapter: ask
    choose:
      - { value: "1+", text: the-name }
      - { value: "0", text: the-rule }
    answer: { messages: { message: "422", to: kubectl }, at: name-first }
    wrong: { "0": one-after-the-other }

  - say: name-first
    do: { kubectl: "run Shop --image=nginx:1.27" }
    until: { message: "4*", to: kubectl }

  - break: proper-name
    offer:
      - { text: small-letter, kubectl: "run shop --image=nginx:1.27" }

  - say: then-the-rule
    until: { message: "403", to: kubectl }

  - check: how-many-stored
    chapter: store
    choose: [1, 2, 3]
    answer: { count: "pods/default/*" }
    wrong: { "2": nothing-left, "3": nothing-left }
    lights: [etcd-1, etcd-2, etcd-3]

  - say: rule-is-off
    do: { kubectl: "label namespace default pod-security.kubernetes.io/enforce-" }
    until: { prints: "unlabeled" }

  - end: gate-by-gate
    do: { kubectl: "run shop --image=nginx:1.27" }
