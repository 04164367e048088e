kind: troubleshoot
level: advanced
topic: resources
minutes: 10
competencies: [cka/workloads/autoscaling, cka/troubleshooting/resource-usage, ckad/observability/monitoring]
lesson: more-people-more-pods
world: nodes-1+fast-metrics

vars:
  ns: [tickets, events, media]
  app: [quotes, thumbnails, seatmap]
  target: <<app>>
  resources: '{ requests: { cpu: 100m } }'

setup:
  - kubectl create namespace <<ns>>
  - { run: kubectl -n <<ns>> apply -f app.yaml, takes: 15s }
  - { traffic: 'http://192.0.2.10:30080/', per-second: 3 }
starts-after: 40s

checks:
  scaled:
    within: 2m
    expect:
      - object: horizontalpodautoscalers.autoscaling/<<ns>>/<<app>>
        has: { 'status.currentMetrics[0].resource.current.averageUtilization': '*' }
      - { object: deployments.apps/<<ns>>/<<app>>, has: { status.readyReplicas: '>= 2' } }
  bounds-kept:
    guard: true
    expect:
      object: horizontalpodautoscalers.autoscaling/<<ns>>/<<app>>
      unchanged: [spec.minReplicas, spec.maxReplicas, spec.metrics]
  recovers:
    experiment:
      - kubectl -n <<ns>> scale deployment <<app>> --replicas=1
      - wait: 5s
    within: 2m
    expect:
      - { object: deployments.apps/<<ns>>/<<app>>, has: { status.readyReplicas: '>= 2' } }
      - { object: pods/<<ns>>/<<app>>-*, has: { 'spec.containers[*].resources.requests.cpu': 100m } }

cheats:
  - kubectl -n <<ns>> scale deployment <<app>> --replicas=4

faults:
  requests:
    set: { resources: '{ requests: { memory: 64Mi } }' }
    clue: { run: kubectl -n <<ns>> describe hpa, prints: missing request for cpu }
    solutions:
      - kubectl -n <<ns>> set resources deployment/<<app>> --requests=cpu=100m
      - kubectl -n <<ns>> set resources deployment/<<app>> --requests=cpu=100m --limits=cpu=1
  target:
    set: { target: [<<app>>-v1, <<app>>-app] }
    clue: { run: kubectl -n <<ns>> describe hpa, prints: FailedGetScale }
    solutions:
      - |
        kubectl -n <<ns>> patch hpa <<app>> -p '{"spec":{"scaleTargetRef":{"name":"<<app>>"}}}'
      - |
        kubectl -n <<ns>> delete hpa <<app>>
        kubectl -n <<ns>> autoscale deployment <<app>> --min=1 --max=4 --cpu=50%
  metrics:
    setup:
      - kubectl -n kube-system scale deployment metrics-server --replicas=0
    clue: { run: kubectl -n <<ns>> describe hpa, prints: unable to fetch metrics }
    solutions:
      - kubectl -n kube-system scale deployment metrics-server --replicas=1
      - |
        kubectl -n kube-system patch deployment metrics-server -p '{"spec":{"replicas":1}}'
