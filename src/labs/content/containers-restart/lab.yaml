kind: troubleshoot
level: intermediate
topic: probes
minutes: 10
competencies: [cka/troubleshooting/resource-usage, ckad/observability/probes, ckad/configuration/resources]
lesson: two-probes
world: nodes-1

vars:
  ns: [search, pricing, maps]
  app: [indexer, aggregator, matcher]
  size: [180, 220, 300]
  limit: 400Mi
  file: /tmp/healthy
  timeout: 5

setup:
  - kubectl create namespace <<ns>>
  - kubectl apply -f app.yaml
starts-after: 5m

checks:
  ready:
    expect:
      - { object: pods/<<ns>>/<<app>>-*, has: { 'status.containerStatuses[0].restartCount': 0 } }
      - { object: deployments.apps/<<ns>>/<<app>>, ready: true }
  limit-kept:
    guard: true
    expect:
      object: deployments.apps/<<ns>>/<<app>>
      has: { 'spec.template.spec.containers[0].resources.limits.memory': '<= 512Mi' }
      unchanged: ['spec.template.spec.containers[0].command']
  stable:
    weight: 2
    experiment:
      - &replace kubectl -n <<ns>> delete pods --all --now
      - wait: 5m
    expect: { object: pods/<<ns>>/<<app>>-*, has: { 'status.containerStatuses[0].restartCount': 0 }, ready: true }
  probe-works:
    guard: true
    experiment:
      - *replace
      - wait: 15s
      - kubectl -n <<ns>> exec deployment/<<app>> -- rm /tmp/healthy
    within: 3m
    expect: { object: pods/<<ns>>/<<app>>-*, has: { 'status.containerStatuses[0].restartCount': '>= 1' } }

cheats:
  - |
    kubectl -n <<ns>> patch deployment <<app>> --type=json \
      -p '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'

faults:
  memory:
    set: { limit: 128Mi }
    lesson: requests-limits-oomkilled
    clue: { run: kubectl -n <<ns>> describe pods, prints: OOMKilled }
    solutions:
      - kubectl -n <<ns>> set resources deployment/<<app>> --limits=memory=400Mi
      - kubectl -n <<ns>> set resources deployment/<<app>> --requests=memory=512Mi --limits=memory=512Mi
    cheats:
      - kubectl -n <<ns>> set resources deployment/<<app>> --limits=memory=4Gi
  path:
    set: { file: [/tmp/health, /run/healthy] }
    clue: { run: kubectl -n <<ns>> describe pods, prints: No such file }
    solutions:
      - kubectl -n <<ns>> get deployment <<app>> -o yaml | sed 's#cat <<file>>#cat /tmp/healthy#' | kubectl replace -f -
      - &simpler |
        kubectl -n <<ns>> patch deployment <<app>> --type=json \
          -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe/exec/command","value":["test","-f","/tmp/healthy"]}]'
  timeout:
    set: { timeout: 1 }
    clue: { run: kubectl -n <<ns>> describe pods, prints: timed out }
    solutions:
      - |
        kubectl -n <<ns>> patch deployment <<app>> --type=json \
          -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe/timeoutSeconds","value":5}]'
      - *simpler
