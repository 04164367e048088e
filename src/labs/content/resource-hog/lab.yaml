kind: troubleshoot
level: beginner
topic: resources
minutes: 8
competencies: [cka/troubleshooting/resource-usage, ckad/observability/monitoring, ckad/configuration/quotas]
lesson: requests-limits-oomkilled
world: nodes-1+fast-metrics

vars:
  ns: [shared, playground, internal]
  hog: [exporter, importer, scanner, archiver]
  script: exec sleep infinity
  limit: [256Mi, 384Mi, 512Mi]

setup:
  - kubectl create namespace <<ns>>
  - run: |
      for app in archiver exporter importer scanner; do
        [ $app = <<hog>> ] && script='<<script>>' || script='exec sleep infinity'
        kubectl -n <<ns>> create configmap $app --from-literal=run.sh="$script"
        kubectl -n <<ns>> create -f - <<EOF
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: $app }
      spec:
        selector: { matchLabels: { app: $app } }
        template:
          metadata: { labels: { app: $app } }
          spec:
            terminationGracePeriodSeconds: 2
            volumes: [{ name: script, configMap: { name: $app } }]
            containers:
              - name: app
                image: polinux/stress
                command: [sh, /app/run.sh]
                volumeMounts: [{ name: script, mountPath: /app }]
      EOF
      done
    takes: 8s
starts-after: 45s

checks:
  stopped:
    expect:
      - { object: pods/<<ns>>/<<hog>>-*, count: 0 }
      - { object: deployments.apps/<<ns>>/*, where: { spec.replicas: 0 }, count: 1 }
  others-run:
    guard: true
    expect: { object: deployments.apps/<<ns>>/*, where: { status.readyReplicas: '>= 1' }, count: '>= 3' }
  defaults:
    experiment:
      - kubectl -n <<ns>> run new-pod --image=nginx:1.27
    expect:
      object: pods/<<ns>>/new-pod
      has: { 'spec.containers[0].resources.limits.cpu': 500m, 'spec.containers[0].resources.limits.memory': <<limit>> }

solutions:
  - - kubectl -n <<ns>> top pods
    - kubectl -n <<ns>> scale deployment <<hog>> --replicas=0
    - &defaults |
      kubectl -n <<ns>> apply -f - <<EOF
      apiVersion: v1
      kind: LimitRange
      metadata:
        name: defaults
      spec:
        limits:
          - type: Container
            default: { cpu: 500m, memory: <<limit>> }
      EOF
  - - *defaults
    - |
      kubectl -n <<ns>> patch deployment <<hog>> -p '{"spec":{"replicas":0}}'
cheats:
  - [*defaults, kubectl -n <<ns>> delete pods -l app=<<hog>>]
  - [*defaults, kubectl -n <<ns>> scale deployment --all --replicas=0]

faults:
  cpu:
    set: { script: exec stress --cpu 3 }
    clue: { run: kubectl -n <<ns>> top pods, prints: [CPU(cores), <<hog>>-] }
  memory:
    set: { script: exec stress --vm 1 --vm-bytes 5G }
    clue: { run: kubectl -n <<ns>> top pods, prints: [CPU(cores), <<hog>>-] }
