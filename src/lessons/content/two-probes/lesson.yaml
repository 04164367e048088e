minutes: 3
number: 9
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
steps:
  - question: who-notices
    view: architecture
    subjects: [kubelet]

  - say: both-well
    do:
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
    subjects: [pods/default/readiness, pods/default/liveness]
    show:
      - { yaml: pods/default/readiness, mark: [spec.containers.0.readinessProbe.exec] }
      - { yaml: pods/default/liveness, mark: [spec.containers.0.livenessProbe.exec] }

  - predict: how-many-restart
    chapter: start
    choose: [0, 1, 2]
    answer: { count: "pods/default/*", has: { status.containerStatuses.0.restartCount: 1 }, at: started-anew }
    wrong: { "0": one-is-killed, "2": one-runs-on }
    subjects: [pods/default/readiness, pods/default/liveness]

  - say: not-ready
    until: { object: pods/default/readiness, has: { status.containerStatuses.0.ready: false } }
    xray: { part: kubelet, about: "pods/default/readiness" }
    subjects: [readiness, ready]

  - say: killed
    until: { state: Stopping, chart: container, about: "default/liveness/*" }
    xray: { part: kubelet, about: "pods/default/liveness" }
    subjects: [liveness, termination]

  - say: started-anew
    until: { object: pods/default/liveness, has: { status.containerStatuses.0.restartCount: 1 } }
    xray: { part: kubelet, about: "pods/default/liveness" }
    subjects: [restarts, "container:app"]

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
    show: { yaml: web.yaml, mark: [spec.containers.0.livenessProbe], context: [spec.containers.0.image] }

  - say: for-nothing
    until: { object: pods/default/web, has: { status.containerStatuses.0.restartCount: 1 } }
    xray: { part: kubelet, about: "pods/default/web" }
    subjects: [liveness, restarts]

  - say: probe-events
    numbered: no
    until: { message: PUT, from: "kubelet/*" }
    show: { events: pods/default/web, mark: ["404", Killing] }

  - say: startup-probe
    numbered: no
    until: { message: PUT, from: "kubelet/*" }
    show: { yaml: pods/default/web, mark: [spec.containers.0.livenessProbe.periodSeconds, spec.containers.0.livenessProbe.failureThreshold, spec.containers.0.startupProbe] }

  - check: still-ill
    choose:
      - { value: "0", text: never }
      - { value: "1", text: once }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/readiness }
    wrong: { "1": no-restart }
    show: { events: pods/default/readiness, mark: [Readiness probe] }

  - say: never-restarted
    numbered: no
    xray: { part: kubelet, about: pods/default/readiness }
    subjects: [readiness, "container:app", restarts]

  - end: which-one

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
