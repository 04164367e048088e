kind: build
level: intermediate
topic: resources
minutes: 10
competencies: [cka/workloads/autoscaling, ckad/configuration/resources]
lesson: more-people-more-pods
world: nodes-1+fast-metrics

vars:
  ns: [tickets, events, media]
  app: [quotes, thumbnails, seatmap]
  max: { from: 4, to: 6 }
  target: [40, 50, 60]

setup:
  - kubectl create namespace <<ns>>
  - kubectl -n <<ns>> create deployment <<app>> --image=registry.k8s.io/hpa-example
  - kubectl -n <<ns>> create service nodeport <<app>> --tcp=80 --node-port=30080

checks:
  settings:
    expect:
      object: horizontalpodautoscalers.autoscaling/<<ns>>/<<app>>
      has:
        spec.minReplicas: 2
        spec.maxReplicas: <<max>>
        spec.metrics[?(@.resource.name=="cpu")].resource.target.averageUtilization: <<target>>
        spec.behavior.scaleDown.stabilizationWindowSeconds: 30
  idle:
    within: 2m
    expect:
      - { object: pods/<<ns>>/<<app>>-*, has: { 'spec.containers[0].resources.requests.cpu': 100m } }
      - &two { object: deployments.apps/<<ns>>/<<app>>, has: { spec.replicas: 2 }, ready: true }
  scales:
    weight: 2
    experiment:
      - { traffic: 'http://192.0.2.10:30080/', per-second: 4 }
      - |
        kubectl -n <<ns>> wait deployment/<<app>> --for=jsonpath='{.status.readyReplicas}'=4 --timeout=90s ||
          [ "$(kubectl -n <<ns>> get deployment <<app>> -o jsonpath='{.spec.replicas}')" -gt 2 ]
      - { traffic: 'http://192.0.2.10:30080/', per-second: 0 }
    within: 2m
    expect: *two

solutions:
  - - &requests kubectl -n <<ns>> set resources deployment/<<app>> --requests=cpu=100m
    - &hpa |
      kubectl -n <<ns>> autoscale deployment <<app>> --min=2 --max=<<max>> --cpu=<<target>>%
      kubectl -n <<ns>> patch hpa <<app>> -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":30}}}}'
  - - *requests
    - |
      kubectl -n <<ns>> apply -f - <<EOF
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: <<app>> }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: <<app>> }
        minReplicas: 2
        maxReplicas: <<max>>
        metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: <<target>> } } }]
        behavior: { scaleDown: { stabilizationWindowSeconds: 30 } }
      EOF
cheats:
  - *hpa
