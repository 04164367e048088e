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
steps:
  - question: what-helm-does

  - say: rendered
    do: { terminal: "helm template web orrery/nginx --version 1.0.0 --set replicaCount=2 --skip-tests | grep -E '^kind:|replicas:|image:'" }
    until: { prints: "replicas: 2" }
    show: { output: "helm template", mark: ["replicas: 2"] }
    subjects: [kubectl]

  - say: applied
    do: { terminal: "helm install web orrery/nginx --version 1.0.0 --set replicaCount=2" }
    until: { message: "201", to: kubectl, about: deployments.apps/default/web-nginx }
    subjects: [kubectl~kube-apiserver, deployments.apps/default/web-nginx, "field:spec.replicas"]

  - say: running
    until: { object: deployments.apps/default/web-nginx, has: { status.readyReplicas: 2 } }
    subjects: ["pods/default/web-nginx-*"]

  - say: recorded
    chapter: store
    do: { terminal: "helm list" }
    until: { prints: nginx-1.0.0 }
    subjects: [secrets/default/sh.helm.release.v1.web.v1, "field:metadata.labels.version", "field:metadata.labels.status"]

  - break: upgrade
    offer:
      - { text: to-the-next-version, terminal: "helm upgrade web orrery/nginx --version 1.1.0 --reuse-values" }
    subjects: ["pods/default/web-nginx-*"]

  - say: upgraded
    chapter: control
    until: { object: "pods/default/web-nginx-*", has: { spec.containers.0.image: "nginx:1.28.0", status.phase: Running } }
    subjects: ["pods/default/web-nginx-*"]

  - say: superseded
    chapter: store
    do: { terminal: "kubectl rollout status deployment/web-nginx; helm history web" }
    until: { prints: "Upgrade complete" }
    subjects: [secrets/default/sh.helm.release.v1.web.v1, "field:metadata.labels.version", "field:metadata.labels.status"]

  - predict: how-many-revisions
    choose:
      - { value: "1", text: one }
      - { value: "2", text: two }
      - { value: "3", text: three }
    answer: { count: "secrets/default/sh.helm.release.v1.web.*", at: third-revision }
    wrong: { "1": history-only-grows }
    subjects: [secrets/default/sh.helm.release.v1.web.v2, "field:metadata.labels.version", "field:metadata.labels.status"]

  - say: rolled-back
    chapter: control
    do: { terminal: "helm rollback web 1; kubectl rollout status deployment/web-nginx" }
    until: { prints: "successfully rolled out" }
    subjects: ["pods/default/web-nginx-*"]

  - say: third-revision
    chapter: store
    do: { terminal: "sleep 5; helm history web | cut -f1,6 | tr '\\t' ' '" }
    until: { prints: "Rollback to 1" }
    show: { output: "helm history web", mark: [Rollback to 1] }
    subjects: [secrets/default/sh.helm.release.v1.web.v3]

  - check: does-it-return
    choose:
      - { value: "1", text: helm-recreates }
      - { value: "0", text: stays-gone }
    answer: { count: deployments.apps/default/web-nginx, at: still-deployed }
    wrong: { "1": no-controller }
    subjects: [deployments.apps/default/web-nginx, "pods/default/web-nginx-*"]

  - say: still-deployed
    do: { terminal: "kubectl delete deployment web-nginx; sleep 30; helm status web" }
    until: { prints: "STATUS: deployed" }
    subjects: [secrets/default/sh.helm.release.v1.web.v3, "field:metadata.labels.status", "nodes/*"]

  - end: only-a-client
