kind: build
level: intermediate
topic: workloads
minutes: 10
competencies: [ckad/deployment/strategies, ckad/networking/services, cka/workloads/rollouts, cka/networking/services]
lesson: which-pods-are-mine
world: nodes-2

vars:
  ns: [shop, store, market]
  app: [search, catalog, reviews]
  total: { from: 3, to: 5 }
  version: [v2, v3]

setup:
  - kubectl create namespace <<ns>>
  - kubectl apply -f app.yaml
starts-after: 15s

checks:
  canary:
    expect:
      object: deployments.apps/<<ns>>/<<app>>-canary
      has: { spec.replicas: 1 }
      ready: true
  total:
    expect:
      - { object: deployments.apps/<<ns>>/<<app>>, has: { spec.replicas: '< <<total>>' }, ready: true }
      - { object: pods/<<ns>>/<<app>>-*, count: <<total>> }
      - { object: services/<<ns>>/<<app>>, endpoints: <<total>> }
  stable-kept:
    guard: true
    expect: { object: deployments.apps/<<ns>>/<<app>>, unchanged: [spec.template.spec.containers] }
  both-versions:
    weight: 2
    experiment:
      - kubectl -n <<ns>> rollout restart deployment/<<app>>-canary
      - kubectl -n <<ns>> rollout status deployment/<<app>>-canary --timeout=60s
      - wait: 5s
    within: 1m
    expect:
      run: |
        ip=$(kubectl -n <<ns>> get service <<app>> -o jsonpath='{.spec.clusterIP}')
        kubectl -n <<ns>> exec client -- sh -c "for i in \$(seq 20); do curl -sS -m 1 $ip; done" | sort | uniq -c | xargs
      prints: [v1, <<version>>]

solutions:
  - |
    kubectl -n <<ns>> apply -f - <<EOF
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: <<app>>-canary
    spec:
      replicas: 1
      selector:
        matchLabels: { app: <<app>>, track: canary }
      template:
        metadata:
          labels: { app: <<app>>, track: canary }
        spec:
          containers:
            - name: web
              image: hashicorp/http-echo:1.0
              args: [-text=<<version>>]
    EOF
    kubectl -n <<ns>> set selector service <<app>> app=<<app>>
    kubectl -n <<ns>> scale deployment <<app>> --replicas=$((<<total>> - 1))
  - |
    kubectl -n <<ns>> create deployment <<app>>-canary --image=hashicorp/http-echo:1.0 -- /http-echo -text=<<version>>
    for name in <<app>> <<app>>-canary; do
      kubectl -n <<ns>> patch deployment $name -p '{"spec":{"template":{"metadata":{"labels":{"serves":"<<app>>"}}}}}'
    done
    kubectl -n <<ns>> set selector service <<app>> serves=<<app>>
    kubectl -n <<ns>> scale deployment <<app>> --replicas=$((<<total>> - 1))
cheats:
  - |
    kubectl -n <<ns>> create deployment <<app>>-canary --image=hashicorp/http-echo:1.0 -- /http-echo -text=<<version>>
    kubectl -n <<ns>> scale deployment <<app>> --replicas=$((<<total>> - 1))
