kind: build
level: advanced
topic: workloads
minutes: 15
competencies: [cka/workloads/rollouts, ckad/deployment/rollouts, ckad/observability/probes]
lesson: rolling-update-loses-requests
world: nodes-2

vars:
  ns: [shop, store, market]
  app: [storefront, catalog, portal]
  tag: ['1.28', '1.29']
  good-build: { from: 410, to: 419 }

setup:
  - kubectl create namespace <<ns>>
  - kubectl apply -f app.yaml
  - kubectl -n <<ns>> set env deployment/mailer BUILD=<<good-build>>
  - kubectl -n <<ns>> annotate deployment mailer kubernetes.io/change-cause='tested release'
  - kubectl -n <<ns>> set env deployment/mailer BUILD=423
  - kubectl -n <<ns>> annotate deployment mailer kubernetes.io/change-cause='new templates'
  - kubectl -n <<ns>> set env deployment/mailer BUILD=427
  - kubectl -n <<ns>> annotate deployment mailer kubernetes.io/change-cause='untested hotfix'
starts-after: 15s

checks:
  updated:
    within: 1m
    expect: &updated
      object: deployments.apps/<<ns>>/<<app>>
      has: { 'spec.template.spec.containers[0].image': '*nginx:<<tag>>', spec.replicas: 2 }
      ready: true
  rolled-back:
    expect:
      object: deployments.apps/<<ns>>/mailer
      has: { 'spec.template.spec.containers[0].env[?(@.name=="BUILD")].value': <<good-build>> }
      ready: true
  command-kept:
    guard: true
    expect: { object: deployments.apps/<<ns>>/<<app>>, unchanged: ['spec.template.spec.containers[0].command'] }
  no-loss:
    weight: 3
    experiment:
      - kubectl -n <<ns>> rollout status deployment/<<app>> --timeout=3m
      - wait: 2s
      - { traffic: 'http://192.0.2.10:30080/', per-second: 10 }
      - kubectl -n <<ns>> set image deployment/<<app>> '*=nginx:1.26'
      - kubectl -n <<ns>> rollout status deployment/<<app>> --timeout=3m
      - kubectl -n <<ns>> rollout undo deployment/<<app>>
      - kubectl -n <<ns>> rollout status deployment/<<app>> --timeout=3m
      - wait: 12s
    expect: [*updated, { responses: '2*' }]

solutions:
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '
    spec:
      strategy:
        type: RollingUpdate
        rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
      template:
        spec:
          containers:
            - name: web
              image: nginx:<<tag>>
              readinessProbe:
                httpGet: { path: /, port: 80 }
                periodSeconds: 2
              lifecycle:
                preStop:
                  sleep: { seconds: 5 }'
    kubectl -n <<ns>> rollout history deployment/mailer
    kubectl -n <<ns>> rollout undo deployment/mailer --to-revision=2
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '
    spec:
      strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 100% } }
      template:
        spec:
          containers:
            - name: web
              startupProbe: { tcpSocket: { port: 80 }, periodSeconds: 1, failureThreshold: 30 }
              lifecycle: { preStop: { exec: { command: [sleep, "3"] } } }'
    kubectl -n <<ns>> set image deployment/<<app>> web=nginx:<<tag>>
    kubectl -n <<ns>> set env deployment/mailer BUILD=<<good-build>>
cheats:
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"strategy":{"type":"RollingUpdate"},"minReadySeconds":8}}'
    kubectl -n <<ns>> set image deployment/<<app>> web=nginx:<<tag>>
    kubectl -n <<ns>> rollout undo deployment/mailer --to-revision=2
