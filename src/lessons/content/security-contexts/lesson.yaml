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
steps:
  - question: which-user

  - say: root-by-default
    do: { terminal: "kubectl run web --image=nginx:1.27; kubectl wait pod/web --for=condition=Ready; kubectl exec web -- id" }
    until: { prints: "uid=" }
    show: { output: "-- id", mark: ["uid=0"] }

  - predict: require-non-root
    chapter: start
    choose:
      - { value: Running, text: runs-as-other }
      - { value: Pending, text: does-not-start }
    answer: { field: status.phase, of: pods/default/non-root, at: refused }
    wrong: { Running: only-a-check }
    show: { yaml: non-root.yaml, mark: [spec.securityContext.runAsNonRoot], context: [spec.containers.0.image] }
    subjects: ["nodes/*"]

  - say: refused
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
    until: { object: pods/default/non-root, has: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }
    xray: { part: kubelet, about: pods/default/non-root }
    subjects: [problem, status]

  - predict: choose-a-user
    choose:
      - { value: "0", text: serves }
      - { value: "1+", text: crashes }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/user-1000, at: unprivileged-image }
    wrong: { "0": files-belong-to-root }
    show: { yaml: user-1000.yaml, mark: [spec.securityContext.runAsUser], context: [spec.containers.0.image] }
    subjects: ["nodes/*"]

  - say: permission-denied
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
    until: { object: pods/default/user-1000, has: { status.containerStatuses.0.state.terminated.exitCode: 1 } }
    show: { logs: pods/default/user-1000, mark: [Permission denied] }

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
    show: { output: "unprivileged -- id", mark: ["uid=101"] }
    subjects: [pods/default/unprivileged]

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
    show: { yaml: read-only.yaml, mark: [spec.containers.0.securityContext.readOnlyRootFilesystem], context: [spec.containers.0.image] }
    subjects: ["nodes/*"]

  - say: cannot-write
    until: { object: pods/default/read-only, has: { status.containerStatuses.0.state.terminated.exitCode: 1 } }
    show: { logs: pods/default/read-only, mark: [emerg] }

  - say: writable-volume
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
    subjects: [pods/default/hardened, "field:spec.containers.0.securityContext.readOnlyRootFilesystem", "field:spec.containers.0.volumeMounts.0.mountPath"]

  - say: group-owns-volume
    do: { kubectl: "exec hardened -- ls -ldn /tmp /etc" }
    until: { prints: "2000" }
    show:
      - { yaml: pods/default/hardened, mark: [spec.securityContext.fsGroup] }
      - { output: "ls -ldn", mark: ["2000"] }

  - say: drop-capabilities
    subjects: [pods/default/hardened, "field:spec.containers.0.securityContext.capabilities", "field:spec.containers.0.securityContext.allowPrivilegeEscalation"]

  - check: any-restarts
    choose:
      - { value: "0", text: never }
      - { value: "1+", text: at-least-once }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/non-root }
    wrong: { "1+": nothing-to-restart }
    subjects: [pods/default/non-root, "field:spec.securityContext.runAsNonRoot", "field:spec.containers.0.image"]

  - end: summary
