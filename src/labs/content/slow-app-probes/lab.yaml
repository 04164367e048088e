kind: build
level: intermediate
topic: probes
minutes: 10
competencies: [ckad/observability/probes, cka/workloads/self-healing]
lesson: two-probes
world: nodes-1

vars:
  ns: [search, insights, content]
  app: [indexer, ranker, recommender]
  live: [healthz, livez, alive]
  ready: [ready, readyz]

setup:
  - kubectl create namespace <<ns>>
  - kubectl apply -f app.yaml
starts-after: 1m

checks:
  probes:
    expect:
      object: deployments.apps/<<ns>>/<<app>>
      has:
        spec.template.spec.containers[0].startupProbe.periodSeconds: '*'
        spec.template.spec.containers[0].readinessProbe.periodSeconds: '*'
        spec.template.spec.containers[0].livenessProbe.periodSeconds: '*'
  command-kept:
    guard: true
    expect: { object: deployments.apps/<<ns>>/<<app>>, unchanged: ['spec.template.spec.containers[0].command'] }
  slow-start:
    experiment:
      - kubectl -n <<ns>> set env deployment/<<app>> INDEX_SECONDS=85
      - kubectl -n <<ns>> delete pods --all --now
      - wait: 80s
    within: 1m
    expect:
      - object: pods/<<ns>>/*
        where: { 'spec.containers[0].env[*].value': 85 }
        has: { 'status.containerStatuses[0].restartCount': 0, 'spec.containers[0].startupProbe.periodSeconds': '*' }
        ready: true
  busy:
    experiment:
      - &settle kubectl -n <<ns>> rollout status deployment/<<app>> --timeout=3m
      - &pause { wait: 5s }
      - kubectl -n <<ns>> exec deployment/<<app>> -- rm /usr/share/nginx/html/<<ready>>
      - wait: 35s
    expect:
      - { object: pods/<<ns>>/<<app>>-*, has: { 'status.containerStatuses[0].restartCount': 0 } }
      - { object: services/<<ns>>/<<app>>, endpoints: 0 }
  hung:
    experiment:
      - *settle
      - *pause
      - kubectl -n <<ns>> exec deployment/<<app>> -- rm /usr/share/nginx/html/<<live>>
    within: 35s
    expect: { object: pods/<<ns>>/<<app>>-*, has: { 'status.containerStatuses[0].restartCount': '>= 1' } }

solutions:
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '
    spec:
      template:
        spec:
          containers:
            - name: app
              startupProbe:
                httpGet: { path: /<<live>>, port: 80 }
                periodSeconds: 5
                failureThreshold: 24
              readinessProbe:
                httpGet: { path: /<<ready>>, port: 80 }
                periodSeconds: 5
              livenessProbe:
                httpGet: { path: /<<live>>, port: 80 }
                periodSeconds: 5'
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '
    spec:
      template:
        spec:
          containers:
            - name: app
              startupProbe: { tcpSocket: { port: http }, failureThreshold: 30 }
              readinessProbe: { exec: { command: [test, -f, /usr/share/nginx/html/<<ready>>] } }
              livenessProbe: { httpGet: { path: /<<live>>, port: http } }'
cheats:
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '
    spec:
      template:
        spec:
          containers:
            - name: app
              startupProbe: { tcpSocket: { port: 80 }, failureThreshold: 6 }
              readinessProbe: { httpGet: { path: /<<ready>>, port: 80 } }
              livenessProbe: { httpGet: { path: /<<ready>>, port: 80 }, periodSeconds: 5 }'
