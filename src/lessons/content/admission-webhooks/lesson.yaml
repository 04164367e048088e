minutes: 4
number: 18h
topic: extending
exams: [cka/architecture, ckad/configuration]
after: [between-you-and-etcd, init-and-sidecar-containers]
asks: [how-sidecars-appear, failed-calling-webhook]
keywords: admission webhook mutating validating MutatingWebhookConfiguration AdmissionReview failurePolicy sidecar injection Istio 准入 边车 注入
terms: [term-webhook, term-failure-policy, term-go]
commands:
  - kubectl get mutatingwebhookconfigurations
  - kubectl get validatingwebhookconfigurations
  - kubectl get events -A --field-selector reason=FailedCreate
docs: https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/
goal:
  - { object: pods/default/api, has: { status.phase: Running } }
steps:
  - question: extra-container

  - say: server
    do:
      terminal: orrery load injector.js
      files:
        injector.js: |
          export function mutate(request) {
            const pod = request.object;
            pod.spec.containers.push({
              name: 'proxy',
              image: 'envoyproxy/envoy:v1.31.0',
            });
          }
    until: { prints: is running }
    show: { code: injector.js, mark: [containers.push, proxy] }
    subjects: ["pods/orrery-extensions/injector-*"]

  - say: configuration
    chapter: store
    show:
      yaml: mutatingwebhookconfigurations.admissionregistration.k8s.io/injector
      mark: [webhooks.0.clientConfig.service.name, webhooks.0.rules.0.operations, webhooks.0.rules.0.resources]
      context: [webhooks.0.failurePolicy]
    subjects: [kube-apiserver]

  - say: review
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { message: POST, to: "process/*/orrery-extensions/*" }
    subjects: ["webhook:call"]

  - say: patch
    until: { prints: pod/web created }
    subjects: ["webhook:reply"]

  - say: two-containers
    chapter: start
    until: { object: pods/default/web, has: { status.phase: Running } }
    show: { table: "pods/default/*", mark: [2/2] }
    subjects: [pods/default/web]

  - break: stop-webhook
    offer:
      - { text: scale-to-zero, kubectl: "scale deployment injector -n orrery-extensions --replicas=0" }
    subjects: ["pods/orrery-extensions/injector-*"]

  - say: webhook-gone
    until: { gone: "pods/orrery-extensions/*" }
    subjects: [pods/default/web]

  - predict: is-it-created
    choose:
      - { value: "1", text: created-without }
      - { value: "0", text: not-created }
    answer: { count: pods/default/api, at: rejected }
    wrong: { "1": fails-closed }
    subjects: [kubectl, kube-apiserver]

  - say: rejected
    do: { kubectl: "run api --image=nginx:1.27" }
    until: { prints: failed calling webhook }
    subjects: ["webhook:call", "webhook:reply"]

  - say: ignore
    do:
      kubectl: >-
        patch mutatingwebhookconfiguration injector --type=json
        -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'
    until: { prints: injector patched }
    show:
      yaml: mutatingwebhookconfigurations.admissionregistration.k8s.io/injector
      mark: [webhooks.0.failurePolicy]
    subjects: [kube-apiserver]

  - check: how-many-containers
    choose: [0, 1, 2]
    answer: { running: default/api, at: one-container }
    subjects: [kubectl, kube-apiserver]

  - say: admitted
    do: { kubectl: "run api --image=nginx:1.27" }
    until: { prints: pod/api created }
    subjects: ["webhook:call", "webhook:reply"]

  - say: one-container
    until: { object: pods/default/api, has: { status.phase: Running } }
    show: { table: "pods/default/*", mark: [1/1] }
    subjects: [pods/default/api, pods/default/web]

  - end: trade-off
