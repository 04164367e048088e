minutes: 4
number: 12b
topic: api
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
    replaces: [kubeconfig]
    subjects: ["connection:kubectl", "with:kubeconfig", "with:command=create deployment web --image=nginx:1.27"]

  - say: discovery
    replaces: [resources]
    do: { kubectl: "api-resources --api-group=apps" }
    until: { prints: deployments }
    subjects: ["connection:kubectl", "with:kubeconfig"]

  - predict: which-method
    choose:
      - { value: "1", text: one-post }
      - { value: "3", text: three-posts }
    answer: { messages: { message: POST, from: kubectl }, since: discovery, at: controllers }
    wrong: { "3": only-the-deployment }
    subjects: ["connection:kubectl", "with:kubeconfig", "with:command=create deployment web --image=nginx:1.27", "with:missing=Deployment,ReplicaSet,Pod"]

  - say: request
    replaces: [response]
    do: { kubectl: "create deployment web --image=nginx:1.27 -v=8" }
    until: { prints: web created }
    subjects: ["connection:kubectl", "with:kubeconfig", deployments.apps/default/web]

  - say: controllers
    chapter: start
    until: { object: "pods/default/web-*", has: { status.phase: Running } }
    subjects: ["connection:kubectl", "with:kubeconfig", "with:writers", deployments.apps/default/web, "replicasets.apps/default/web-*", "pods/default/web-*"]

  - check: still-there
    number: 12
    choose:
      - { value: "1", text: it-exists }
      - { value: "0", text: it-is-gone }
    wrong: { "0": only-the-url }
    subjects: ["connection:kubectl", "with:kubeconfig", deployments.apps/default/web, "replicasets.apps/default/web-*", "pods/default/web-*", "hide:request", "if:kubeconfig=namespace: kube-system"]
    answer: { count: deployments.apps/default/web, at: not-found }

  - break: switch-namespace
    chapter: ask
    offer:
      - { text: use-kube-system, kubectl: "config set-context --current --namespace=kube-system" }
    subjects: ["connection:kubectl", "with:kubeconfig", deployments.apps/default/web, "replicasets.apps/default/web-*", "pods/default/web-*", "hide:request", "if:kubeconfig=namespace: kube-system"]

  - say: context-changed
    until: { prints: modified }
    subjects: ["connection:kubectl", "with:kubeconfig", deployments.apps/default/web, "replicasets.apps/default/web-*", "pods/default/web-*"]

  - say: not-found
    do: { kubectl: "get deployment web -v=6" }
    until: { prints: NotFound }
    subjects: ["connection:kubectl", "with:kubeconfig", deployments.apps/default/web, "replicasets.apps/default/web-*", "pods/default/web-*"]

  - say: found
    replaces: [switch-back]
    do: { kubectl: "get deployment web --namespace=default -v=6" }
    until: { prints: READY }
    subjects: ["connection:kubectl", "with:kubeconfig", deployments.apps/default/web, "replicasets.apps/default/web-*", "pods/default/web-*"]

  - end: summary
    subjects: ["recall:request"]
