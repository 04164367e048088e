minutes: 4
number: 12b
exams: [cka/architecture]
after: [first-pod]
asks: [what-does-it-send, wrong-namespace]
keywords: kubectl kubeconfig context discovery api-resources verbose -v=8 HTTP REST NotFound client
terms: [term-kubeconfig, term-context, term-discovery, term-api-path]
commands:
  - kubectl config view --minify
  - kubectl api-resources
  - kubectl create deployment web --image=nginx:1.27 -v=8
  - kubectl get --raw /apis/apps/v1
docs: https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/
goal:
  - { object: deployments.apps/default/web, has: { status.readyReplicas: 1 } }
steps:
  - question: intro
    subjects: [kubectl, kube-apiserver]

  - say: kubeconfig
    do: { kubectl: "config view --minify" }
    until: { prints: current-context }
    show: { output: config view, mark: ["server:", "user:", "current-context:"] }

  - say: discovery
    do: { kubectl: "api-resources --api-group=apps" }
    until: { message: GET, from: kubectl, about: "/apis?*" }
    subjects: [kubectl, kube-apiserver, "kubectl:request"]

  - say: resources
    until: { prints: deployments }
    show: { output: api-resources, mark: [deployments] }

  - predict: which-method
    choose:
      - { value: "1", text: one-post }
      - { value: "3", text: three-posts }
    answer: { messages: { message: POST, from: kubectl }, since: resources, at: controllers }
    wrong: { "3": only-the-deployment }
    subjects: [kubectl, kube-apiserver]

  - say: request
    do: { kubectl: "create deployment web --image=nginx:1.27 -v=8" }
    until: { message: POST, from: kubectl }
    subjects: [kubectl, kube-apiserver, "kubectl:request"]

  - say: response
    chapter: store
    until: { prints: web created }
    subjects: [kube-apiserver, "kubectl:request", deployments.apps/default/web]

  - say: controllers
    chapter: start
    until: { object: "pods/default/web-*", has: { status.phase: Running } }
    subjects: [kube-controller-manager, "pods/default/web-*"]

  - break: switch-namespace
    chapter: ask
    offer:
      - { text: use-kube-system, kubectl: "config set-context --current --namespace=kube-system" }
    subjects: [kubectl]

  - say: context-changed
    until: { prints: modified }
    show: { output: set-context, mark: [modified] }

  - say: not-found
    do: { kubectl: "get deployment web -v=6" }
    until: { prints: NotFound }
    subjects: [kubectl, kube-apiserver, "kubectl:request"]

  - check: still-there
    choose:
      - { value: "1", text: it-exists }
      - { value: "0", text: it-is-gone }
    answer: { count: deployments.apps/default/web }
    wrong: { "0": only-the-url }
    subjects: [kubectl, "kubectl:request"]

  - say: found
    do: { kubectl: "get deployment web --namespace=default -v=6" }
    until: { prints: READY }
    subjects: [kubectl, "kubectl:request", deployments.apps/default/web]

  - say: switch-back
    do: { kubectl: "config set-context --current --namespace=default; kubectl config get-contexts" }
    until: { prints: AUTHINFO }
    show: { output: get-contexts, mark: [default] }

  - end: summary
