minutes: 3
number: 9
topic: workloads
exams: [cka/workloads, ckad/observability]
after: [first-pod]
asks: [which-do-i-need, healthy-yet-restarted]
keywords: livenessProbe readinessProbe startupProbe probe health check
terms: [term-readiness, term-liveness, term-startup, term-threshold]
commands:
  - kubectl describe pod POD
  - kubectl get events --field-selector reason=Unhealthy
  - kubectl explain pod.spec.containers.startupProbe
docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
goal:
  - { object: pods/default/readiness, has: { status.phase: Running } }
setup:
  - do:
      kubectl: apply -f two.yaml
      files:
        two.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: readiness }
          spec:
            containers:
              - name: app
                image: busybox:1.36
                command: [sh, -c, "touch /tmp/well; sleep 20; rm /tmp/well; sleep 3600"]
                readinessProbe: { periodSeconds: 2, exec: { command: [cat, /tmp/well] } }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: liveness }
          spec:
            terminationGracePeriodSeconds: 2
            containers:
              - name: app
                image: busybox:1.36
                command: [sh, -c, "touch /tmp/well; sleep 20; rm /tmp/well; sleep 3600"]
                livenessProbe: { periodSeconds: 5, exec: { command: [cat, /tmp/well] } }
    until: { object: "pods/default/*", has: { status.containerStatuses.0.ready: true }, count: 2 }
    wait: 8s
steps:
  - question: who-notices
    replaces: [both-well]
    subjects: ["probes:pods/default/readiness", pods/default/liveness, "if:pods/default/readiness=failing", "if:pods/default/liveness=failing"]

  - predict: how-many-restart
    chapter: start
    choose: [0, 1, 2]
    answer: { count: "pods/default/*", has: { status.containerStatuses.0.restartCount: 1 }, at: started-anew }
    wrong: { "0": one-is-killed, "2": one-runs-on }
    subjects: ["probes:pods/default/readiness", pods/default/liveness, "if:pods/default/readiness=failing", "if:pods/default/liveness=failing"]

  - say: not-ready
    until: { object: pods/default/readiness, has: { status.containerStatuses.0.ready: false } }
    subjects: ["probes:pods/default/readiness", pods/default/liveness]

  - say: started-anew
    replaces: [killed]
    until: { object: pods/default/liveness, has: { status.containerStatuses.0.restartCount: 1 } }
    wait: 3s
    subjects: ["probes:pods/default/readiness", pods/default/liveness]

  - break: a-wrong-question
    offer:
      - text: run-nginx
        kubectl: apply -f web.yaml
        files:
          web.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: { name: web }
            spec:
              containers:
                - name: nginx
                  image: nginx:1.27
                  livenessProbe: { periodSeconds: 5, httpGet: { path: /no-such-page, port: 80 } }
    subjects: ["probes:pods/default/readiness", "with:pod=web", "with:path=/no-such-page"]

  - say: for-nothing
    replaces: [{ step: startup-probe, numbered: no }, { step: probe-events, numbered: no }]
    until: { object: pods/default/web, has: { status.containerStatuses.0.restartCount: 1 } }
    subjects: ["probes:pods/default/web"]
    wait: 12s

  - check: still-ill
    choose:
      - { value: "0", text: never }
      - { value: "1", text: once }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/readiness }
    wrong: { "1": no-restart }
    subjects: ["probes:pods/default/readiness", pods/default/liveness, "hide:restarts", "if:pods/default/readiness"]

  - end: which-one
    replaces: [{ step: never-restarted, numbered: no }]
    subjects: ["recall:started-anew"]

dial:
  values: [1, 2, 3, 4, 5, 6]
  start: 3
  run:
    - kubectl: apply -f app.yaml
      files:
        app.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: app }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - name: app
                image: busybox:1.36
                command: [sh, -c, "sleep 22; touch /tmp/well; sleep 3600"]
                livenessProbe: { periodSeconds: 5, failureThreshold: {value}, exec: { command: [cat, /tmp/well] } }
                readinessProbe: { periodSeconds: 1, exec: { command: [cat, /tmp/well] } }
    - wait: 120s
  every: 2s
  plot:
    - { text: ready, color: app-2, count: { objects: pods/default/app, state: ready } }
    - { text: not-ready, color: pending, count: { objects: pods/default/app, state: not-ready } }
    - { text: restarts, color: failed, count: &restarts { objects: pods/default/app, sum: "status.containerStatuses[0].restartCount" } }
  figure: { measure: last, count: *restarts }
