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
setup:
  - do:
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
steps:
  - question: extra-container
    replaces: [server]
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector", "with:pod=web", "with:sidecar=proxy", "hide:configuration", "with:command=run web …"]

  - say: configuration
    chapter: store
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector", "hide:policy", "with:command=run web …"]

  - say: review
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { object: pods/default/web }
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector", "hide:policy", "reached:call"]

  - say: patch
    replaces: [two-containers]
    until: { object: pods/default/web, has: { status.phase: Running } }
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector", "hide:configuration", "with:code"]

  - break: stop-webhook
    offer:
      - { text: scale-to-zero, kubectl: "scale deployment injector -n orrery-extensions --replicas=0" }
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector", "hide:policy", "if:pods/orrery-extensions/*=deleted"]

  - say: webhook-gone
    until: { gone: "pods/orrery-extensions/*" }
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector", "hide:policy"]

  - predict: is-it-created
    choose:
      - { value: "1", text: created-without }
      - { value: "0", text: not-created }
    answer: { count: pods/default/api, at: rejected }
    wrong: { "1": fails-closed }
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector", "hide:policy", "with:command=run api …"]

  - say: rejected
    do: { kubectl: "run api --image=nginx:1.27" }
    until: { prints: failed calling webhook }
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector"]

  - check: how-many-containers
    replaces: [ignore]
    do:
      kubectl: >-
        patch mutatingwebhookconfiguration injector --type=json
        -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'
    until: { prints: injector patched }
    choose: [0, 1, 2]
    answer: { running: default/api, at: admitted }
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector", "with:command=run api …"]

  - say: admitted
    replaces: [one-container]
    do: { kubectl: "run api --image=nginx:1.27" }
    until: { object: pods/default/api, has: { status.phase: Running } }
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector"]

  - end: trade-off
    subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector"]

dial:
  values: [Fail, Ignore]
  start: Fail
  setup:
    - kubectl: create service clusterip injector --tcp=443
    - kubectl: apply -f injector.yaml
      files:
        injector.yaml: |
          apiVersion: admissionregistration.k8s.io/v1
          kind: MutatingWebhookConfiguration
          metadata: { name: injector }
          webhooks:
            - name: injector.example.com
              clientConfig:
                service: { namespace: default, name: injector }
              rules:
                - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }
              failurePolicy: {value}
              sideEffects: None
              admissionReviewVersions: [v1]
  run:
    - kubectl: run api --image=nginx:1.27
    - wait: 15s
  subjects: ["admission:mutatingwebhookconfigurations.admissionregistration.k8s.io/injector"]
