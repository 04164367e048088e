minutes: 5
number: 21c
topic: api
exams: [ckad/configuration, cka/troubleshooting]
after: [what-a-container-is, restart-or-replace]
asks: [why-run-as-root, why-permission-denied]
keywords: securityContext runAsNonRoot runAsUser readOnlyRootFilesystem fsGroup capabilities CreateContainerConfigError root 安全上下文 权限
terms: [term-security-context, term-non-root, term-read-only, term-fs-group]
commands:
  - kubectl exec POD -- id
  - kubectl describe pod POD
  - kubectl logs POD --previous
  - kubectl explain pod.spec.containers.securityContext
docs: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
goal:
  - { object: pods/default/hardened, has: { status.containerStatuses.0.ready: true } }
setup:
  - do: { terminal: "kubectl run web --image=nginx:1.27; kubectl wait pod/web --for=condition=Ready; kubectl exec web -- id" }
    until: { prints: "uid=" }
steps:
  - question: which-user
    replaces: [root-by-default]
    subjects: ["processes:pods/default/web", "with:security"]

  - predict: require-non-root
    chapter: start
    do:
      kubectl: apply -f non-root.yaml
      files:
        non-root.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: non-root }
          spec:
            securityContext: { runAsNonRoot: true }
            containers:
              - { name: nginx, image: "nginx:1.27" }
    until: { object: pods/default/non-root }
    choose:
      - { value: Running, text: runs-as-other }
      - { value: Pending, text: does-not-start }
    answer: { field: status.phase, of: pods/default/non-root, at: refused }
    wrong: { Running: only-a-check }
    subjects: ["processes:pods/default/non-root", "with:runAsNonRoot", "hide:states"]

  - say: refused
    until: { object: pods/default/non-root, has: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }
    subjects: ["processes:pods/default/non-root", "with:runAsNonRoot"]

  - check: choose-a-user
    do:
      kubectl: apply -f user-1000.yaml
      files:
        user-1000.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: user-1000 }
          spec:
            securityContext: { runAsUser: 1000 }
            containers:
              - { name: nginx, image: "nginx:1.27" }
    until: { object: pods/default/user-1000 }
    choose:
      - { value: "0", text: serves }
      - { value: "1+", text: crashes }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/user-1000, at: permission-denied }
    wrong: { "0": files-belong-to-root }
    subjects: ["processes:pods/default/user-1000", "with:runAsUser", "hide:states"]

  - say: permission-denied
    until: { object: pods/default/user-1000, has: { status.containerStatuses.0.state.terminated.exitCode: 1 } }
    wait: 3s
    subjects: ["processes:pods/default/user-1000", "with:runAsUser"]

  - say: unprivileged-image
    do:
      terminal: "kubectl apply -f unprivileged.yaml; kubectl wait pod/unprivileged --for=condition=Ready; kubectl exec unprivileged -- id"
      files:
        unprivileged.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: unprivileged }
          spec:
            securityContext: { runAsNonRoot: true }
            containers:
              - { name: nginx, image: "nginxinc/nginx-unprivileged:1.27" }
    until: { prints: "uid=101" }
    subjects: ["processes:pods/default/unprivileged", "with:image"]

  - break: lock-the-root
    offer:
      - text: run-read-only
        kubectl: apply -f read-only.yaml
        files:
          read-only.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: { name: read-only }
            spec:
              securityContext: { runAsNonRoot: true }
              containers:
                - name: nginx
                  image: nginxinc/nginx-unprivileged:1.27
                  securityContext: { readOnlyRootFilesystem: true }
    subjects: ["processes:pods/default/unprivileged"]

  - say: cannot-write
    until: { object: pods/default/read-only, has: { status.containerStatuses.0.state.terminated.exitCode: 1 } }
    wait: 3s
    subjects: ["processes:pods/default/read-only", "with:readOnlyRootFilesystem"]

  - say: writable-volume
    replaces: [group-owns-volume]
    do:
      kubectl: apply -f hardened.yaml
      files:
        hardened.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: hardened }
          spec:
            securityContext: { runAsNonRoot: true, fsGroup: 2000 }
            containers:
              - name: nginx
                image: nginxinc/nginx-unprivileged:1.27
                securityContext:
                  readOnlyRootFilesystem: true
                  allowPrivilegeEscalation: false
                  capabilities: { drop: [ALL] }
                volumeMounts: [{ name: tmp, mountPath: /tmp }]
            volumes: [{ name: tmp, emptyDir: {} }]
    until: { object: pods/default/hardened, has: { status.containerStatuses.0.ready: true } }
    subjects: ["processes:pods/default/hardened", "hide:capabilities", "with:volume"]

  - say: drop-capabilities
    replaces: [any-restarts]
    subjects: ["processes:pods/default/hardened", "with:capabilities.drop", "with:allowPrivilegeEscalation"]

  - end: summary
    subjects: ["processes:pods/default/hardened"]
