minutes: 3
number: 9
exams: [cka/workloads, ckad/observability]
after: [first-pod]
asks: [which-do-i-need, healthy-yet-restarted]
keywords: livenessProbe readinessProbe probe
goal:
  - { object: pods/default/readiness, has: { status.phase: Running } }
steps:
  - question: who-notices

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
    lights: [pods/default/readiness, pods/default/liveness]

  - predict: how-many-restart
    chapter: start
    choose: [0, 1, 2]
    answer: { count: "pods/default/*", has: { status.containerStatuses.0.restartCount: 1 }, at: started-anew }
    wrong: { "0": one-is-killed, "2": one-runs-on }
    lights: [pods/default/readiness, pods/default/liveness]

  - say: not-ready
    until: { object: pods/default/readiness, has: { status.containerStatuses.0.ready: false } }

  - say: killed
    until: { state: Stopping, chart: container, about: "default/liveness/*" }
    lights: [pods/default/liveness]

  - say: started-anew
    until: { object: pods/default/liveness, has: { status.containerStatuses.0.restartCount: 1 } }
    lights: [pods/default/readiness]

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

  - say: for-nothing
    until: { object: pods/default/web, has: { status.containerStatuses.0.restartCount: 1 } }

  - check: still-ill
    choose:
      - { value: "0", text: never }
      - { value: "1", text: once }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/readiness }
    wrong: { "1": no-restart }
    lights: [pods/default/readiness]

  - end: which-one
