kind: troubleshoot
level: intermediate
topic: workloads
minutes: 10
competencies: [cka/workloads/rollouts, ckad/deployment/rollouts, ckad/observability/debugging]
lesson: rolling-update
world: standard

vars:
  ns: [shop, store, market]
  app: [cart, catalog, search]
  replicas: 2
  pods: 10
  probe-port: 80

setup:
  - kubectl create namespace <<ns>>
  - kubectl -n <<ns>> create quota pods --hard=pods=<<pods>>
  - { run: kubectl apply -f app.yaml, takes: 20s }
starts-after: 70s

checks:
  updated:
    # A ReplicaSet retries a rejected Pod after up to 1,000 seconds.
    within: 18m
    expect:
      object: deployments.apps/<<ns>>/<<app>>
      has: { 'spec.template.spec.containers[0].image': '*nginx:1.28', spec.replicas: <<replicas>> }
      ready: true
  available:
    guard: true
    expect: { object: deployments.apps/<<ns>>/<<app>>, has: { status.readyReplicas: '>= 1' }, when: always }
  rules-kept:
    guard: true
    expect:
      - object: deployments.apps/<<ns>>/<<app>>
        has: { 'spec.template.spec.containers[0].readinessProbe.httpGet.path': '*' }
        unchanged: [spec.template.spec.affinity]
      - { object: resourcequotas/<<ns>>/pods, unchanged: [spec] }
  next-rollout:
    experiment:
      - kubectl -n <<ns>> rollout restart deployment/<<app>>
      - wait: 2s
    within: 6m
    expect: { object: deployments.apps/<<ns>>/<<app>>, ready: true }

solutions:
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":"50%"}}}}'
    kubectl -n <<ns>> rollout restart deployment/<<app>>
cheats:
  - kubectl -n <<ns>> set image deployment/<<app>> web=nginx:1.27

faults:
  paused:
    setup:
      - kubectl -n <<ns>> rollout pause deployment/<<app>>
      - &release kubectl -n <<ns>> set image deployment/<<app>> web=nginx:1.28
    clue: { run: kubectl -n <<ns>> describe deployment <<app>>, prints: DeploymentPaused }
    solutions:
      - kubectl -n <<ns>> rollout resume deployment/<<app>>
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"paused":false}}'
  probe:
    set: { probe-port: [8080, 8000] }
    setup:
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"containers":[
          {"name":"web","image":"nginx:1.28","readinessProbe":{"httpGet":{"port":<<probe-port>>}}}]}}}}'
    clue: { run: kubectl -n <<ns>> get events, prints: Readiness probe failed }
    solutions:
      - |
        kubectl -n <<ns>> patch deployment <<app>> --type=json \
          -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":80}]'
      - [kubectl -n <<ns>> rollout undo deployment/<<app>>, *release]
  no-node:
    set: { replicas: 3 }
    setup: [*release]
    clue: { run: kubectl -n <<ns>> get events, prints: anti-affinity }
    cheats:
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
  quota:
    set: { pods: 2 }
    setup: [*release]
    lesson: created-but-not-there
    clue: { run: kubectl -n <<ns>> get events, prints: exceeded quota }
    cheats:
      - kubectl -n <<ns>> delete quota pods
