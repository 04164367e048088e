minutes: 4
number: 10b
topic: workloads
exams: [cka/workloads, ckad/design]
after: [restart-or-replace]
asks: [stuck-in-init, init-or-sidecar]
keywords: initContainers sidecar multi-container emptyDir Init:0/1 Init:Error PodInitializing 初始化容器 边车
terms: [term-init, term-sidecar, term-empty-dir, term-status]
commands:
  - kubectl describe pod POD
  - kubectl logs POD -c CONTAINER
  - kubectl explain pod.spec.initContainers.restartPolicy
docs: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
goal:
  - { gone: pods/default/web }
  - { object: pods/default/api, has: { status.phase: Pending } }
setup:
  - do:
      kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: web }
          spec:
            initContainers:
              - name: build-page
                image: busybox:1.36
                command: [sh, -c, "sleep 8; echo Hello from build-page > /html/index.html"]
                volumeMounts: [{ name: html, mountPath: /html }]
              - name: content-sync
                image: busybox:1.36
                restartPolicy: Always
                command: [sh, -c, "trap 'sleep 2; exit 0' TERM; while [ ! -f /tmp/crash ]; do date > /html/time.txt; sleep 1; done; exit 1"]
                volumeMounts: [{ name: html, mountPath: /html }]
            containers:
              - name: nginx
                image: nginx:1.27
                lifecycle: { preStop: { sleep: { seconds: 4 } } }
                volumeMounts: [{ name: html, mountPath: /usr/share/nginx/html }]
            volumes:
              - { name: html, emptyDir: {} }
    until: { object: pods/default/web, has: { spec.nodeName: "*" } }
steps:
  - question: which-order
    replaces: [three-containers]
    subjects: ["pod:pods/default/web", "hide:states"]

  - predict: how-many-run
    chapter: start
    choose: [1, 2, 3]
    answer: { running: default/web, at: init-runs }
    wrong: { "2": in-order, "3": app-waits }
    subjects: ["pod:pods/default/web", "hide:states", "with:duration"]

  - say: init-runs
    do: { terminal: "sleep 6; kubectl get pod web" }
    until: { prints: "Init:" }
    subjects: ["pod:pods/default/web"]

  - say: app-starts
    replaces: [sidecar-starts]
    do: { terminal: "sleep 12; kubectl get pod web" }
    until: { prints: "2/2" }
    subjects: ["pod:pods/default/web"]

  - say: shared-network
    replaces: [shared-volume]
    do: { kubectl: "exec web -c content-sync -- wget -qO- http://localhost/" }
    until: { prints: Hello from }
    subjects: ["pod:pods/default/web", "with:localhost"]

  - check: init-again
    number: 11
    choose:
      - { value: "0", text: stays-completed }
      - { value: "1", text: runs-again }
    wrong: { "1": only-that-container }
    answer: { field: status.initContainerStatuses.0.restartCount, of: pods/default/web, at: sidecar-restarts }
    subjects: ["pod:pods/default/web", "if:container:content-sync=failing", "if:container:build-page"]

  - break: stop-sidecar
    offer:
      - { text: kill-sidecar, kubectl: "exec web -c content-sync -- touch /tmp/crash" }
    subjects: ["pod:pods/default/web", "if:container:content-sync=failing"]

  - say: sidecar-restarts
    until: { object: pods/default/web, has: { status.initContainerStatuses.1.restartCount: 1, status.initContainerStatuses.1.ready: true } }
    subjects: ["pod:pods/default/web"]
    wait: 3s

  - say: sidecar-stops-last
    do: { kubectl: "delete pod web --wait=false" }
    until: { state: Stopping, chart: container, about: "default/web/content-sync" }
    subjects: ["pod:pods/default/web"]
    wait: 2s

  - say: init-fails
    do:
      kubectl: apply -f api.yaml
      files:
        api.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: api }
          spec:
            initContainers:
              - name: migrate-db
                image: busybox:1.36
                command: [sh, -c, "sleep 2; echo database unreachable; exit 1"]
            containers:
              - name: nginx
                image: nginx:1.27
    until: { object: pods/default/api, has: { status.initContainerStatuses.0.state.waiting.reason: CrashLoopBackOff } }
    subjects: ["pod:pods/default/api"]

  - end: summary
    subjects: ["pod:pods/default/web"]
