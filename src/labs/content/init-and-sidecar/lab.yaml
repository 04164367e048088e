kind: build
level: intermediate
topic: workloads
minutes: 12
competencies: [ckad/design/multi-container, ckad/design/volumes, ckad/observability/logs, cka/troubleshooting/logs]
lesson: init-and-sidecar-containers
world: nodes-1

vars:
  ns: [legacy, backoffice, erp]
  app: [billing, ledger, invoicing]
  region: [eu-west, us-east, ap-south]
  sidecar: [log-tailer, log-shipper, logger]

setup:
  - kubectl create namespace <<ns>>
  - kubectl apply -f app.yaml
starts-after: 15s

checks:
  init:
    expect:
      - { object: deployments.apps/<<ns>>/<<app>>, has: { 'spec.template.spec.initContainers[*].name': setup } }
      - { run: kubectl -n <<ns>> exec deployment/<<app>> -c app -- cat /data/region, prints: <<region>> }
  sidecar:
    expect: &logs
      run: kubectl -n <<ns>> logs deployment/<<app>> -c <<sidecar>> --tail=3
      prints: processed a batch
  app-kept:
    guard: true
    expect:
      object: deployments.apps/<<ns>>/<<app>>
      unchanged: ['spec.template.spec.containers[?(@.name=="app")].command']
  new-pod:
    weight: 2
    experiment:
      - kubectl -n <<ns>> delete pods --all --now
      - kubectl -n <<ns>> rollout status deployment/<<app>> --timeout=60s
      - wait: 10s
      - kubectl -n <<ns>> exec deployment/<<app>> -c app -- sh -c 'echo "test line" >> /data/app.log'
    within: 15s
    expect:
      run: kubectl -n <<ns>> logs deployment/<<app>> -c <<sidecar>>
      prints: [processed a batch in <<region>>, test line]

solutions:
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '
    spec:
      template:
        spec:
          volumes:
            - { name: data, emptyDir: {} }
          initContainers:
            - name: setup
              image: busybox:1.37
              command: [sh, -c, "echo <<region>> > /data/region"]
              volumeMounts: [{ name: data, mountPath: /data }]
            - name: <<sidecar>>
              image: busybox:1.37
              restartPolicy: Always
              command: [sh, -c, "touch /data/app.log; tail -n +1 -F /data/app.log"]
              volumeMounts: [{ name: data, mountPath: /data }]
          containers:
            - name: app
              volumeMounts: [{ name: data, mountPath: /data }]'
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '
    spec:
      template:
        spec:
          volumes: [{ name: shared, emptyDir: { medium: Memory } }]
          initContainers:
            - name: setup
              image: busybox:1.37
              command: [sh, -c, "printf <<region>> > /work/region"]
              volumeMounts: [{ name: shared, mountPath: /work }]
          containers:
            - name: app
              volumeMounts: [{ name: shared, mountPath: /data }]
            - name: <<sidecar>>
              image: busybox:1.37
              command: [tail, -F, /logs/app.log]
              volumeMounts: [{ name: shared, mountPath: /logs, readOnly: true }]'
cheats:
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '
    spec:
      template:
        spec:
          volumes: [{ name: data, emptyDir: {} }]
          initContainers:
            - name: setup
              image: busybox:1.37
              command: [sh, -c, "echo <<region>> > /data/region"]
              volumeMounts: [{ name: data, mountPath: /data }]
          containers:
            - name: app
              volumeMounts: [{ name: data, mountPath: /data }]
            - name: <<sidecar>>
              image: busybox:1.37
              command: [sh, -c, "echo processed a batch in <<region>>; sleep infinity"]'
