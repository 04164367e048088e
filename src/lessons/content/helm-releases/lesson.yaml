minutes: 4
number: 18d
topic: extending
exams: [cka/architecture, ckad/deployment]
after: [rolling-update]
asks: [what-is-a-release, where-is-the-history]
keywords: Helm chart release values template install upgrade rollback history revision 包管理 回滚
terms: [term-chart, term-values, term-release]
commands:
  - helm list --all-namespaces
  - helm get values RELEASE
  - helm history RELEASE
  - kubectl get secrets -l owner=helm
docs: https://helm.sh/docs/intro/using_helm/
goal:
  - { object: secrets/default/sh.helm.release.v1.web.v3, has: { metadata.labels.status: deployed } }
setup:
  - do: { terminal: "helm install web orrery/nginx --version 1.0.0 --set replicaCount=2" }
    until: { message: POST, from: kubectl, about: "*secrets*" }
steps:
  - question: what-helm-does
    subjects: ["release:web", "reached:values"]

  - say: rendered
    subjects: ["release:web", "reached:manifest"]

  - say: applied
    replaces: [running]
    until: { object: deployments.apps/default/web-nginx, has: { status.readyReplicas: 2 } }
    subjects: ["release:web", "reached:objects"]

  - say: recorded
    chapter: store
    do: { terminal: "helm list" }
    until: { prints: nginx-1.0.0 }
    subjects: ["release:web", secrets/default/sh.helm.release.v1.web.v1]

  - break: upgrade
    offer:
      - { text: to-the-next-version, terminal: "helm upgrade web orrery/nginx --version 1.1.0 --reuse-values" }
    subjects: ["release:web", "if:release:chart=nginx-1.1.0"]

  - say: upgraded
    replaces: [superseded]
    chapter: control
    until: { object: "pods/default/web-nginx-*", has: { spec.containers.0.image: "nginx:1.28.0", status.phase: Running } }
    subjects: ["release:web"]

  - predict: how-many-revisions
    until: { object: "pods/default/web-nginx-*", has: { spec.containers.0.image: "nginx:1.27*" }, count: 0 }
    choose:
      - { value: "1", text: one }
      - { value: "2", text: two }
      - { value: "3", text: three }
    answer: { count: "secrets/default/sh.helm.release.v1.web.*", at: rolled-back }
    wrong: { "1": history-only-grows }
    subjects: ["release:web", "hide:changes", "if:secrets/default/sh.helm.release.v1.web.v1=helm rollback"]

  - say: rolled-back
    replaces: [third-revision]
    chapter: control
    do: { terminal: "helm rollback web 1; kubectl rollout status deployment/web-nginx" }
    until: { prints: "successfully rolled out" }
    wait: 3s
    subjects: ["release:web"]

  - check: does-it-return
    choose:
      - { value: "1", text: helm-recreates }
      - { value: "0", text: stays-gone }
    answer: { count: deployments.apps/default/web-nginx, at: still-deployed }
    wrong: { "1": no-controller }
    subjects: ["release:web", "hide:changes", "if:deployments.apps/default/web-nginx=deleted"]

  - say: still-deployed
    do: { terminal: "kubectl delete deployment web-nginx; sleep 30; helm status web" }
    until: { prints: "STATUS: deployed" }
    subjects: ["release:web", "hide:changes"]

  - end: only-a-client
    subjects: ["recall:upgraded"]
