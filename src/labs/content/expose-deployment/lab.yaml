kind: build
level: beginner
topic: services
minutes: 6
competencies: [cka/networking/services, ckad/networking/services]
lesson: service-types
world: nodes-2+dns+single-cp

vars:
  ns: [shop, store, market]
  app: [catalog, inventory, pricing]
  port: [8080, 3000, 5000, 9090]
  node-port: { from: 30100, to: 32700 }

setup:
  - kubectl create namespace <<ns>>
  - kubectl apply -f app.yaml
starts-after: 15s

checks:
  cluster-ip:
    expect: { object: services/<<ns>>/<<app>>, has: { spec.type: ClusterIP }, endpoints: '>= 2' }
  inside:
    expect: &inside
      run: kubectl -n <<ns>> exec client -- curl -sS -m 3 http://<<app>>
      prints: '"host":"<<app>>-'
  outside:
    expect:
      - object: services/<<ns>>/<<app>>-public
        has: { spec.type: NodePort, 'spec.ports[*].nodePort': <<node-port>> }
      - &outside
        run: curl -sS -m 3 http://192.0.2.10:<<node-port>> && curl -sS -m 3 http://192.0.2.11:<<node-port>>
        prints: '"host":"<<app>>-'
  survives:
    experiment:
      - kubectl -n <<ns>> rollout restart deployment/<<app>>
      - kubectl -n <<ns>> rollout status deployment/<<app>> --timeout=60s
      - wait: 5s
    expect: [*inside, *outside]

solutions:
  - |
    kubectl -n <<ns>> expose deployment <<app>> --port=80 --target-port=<<port>>
    kubectl -n <<ns>> expose deployment <<app>> --name=<<app>>-public --type=NodePort --port=80 --target-port=<<port>>
    kubectl -n <<ns>> patch service <<app>>-public -p '{"spec":{"ports":[{"port":80,"nodePort":<<node-port>>}]}}'
  - |
    kubectl -n <<ns>> apply -f - <<EOF
    apiVersion: v1
    kind: Service
    metadata: { name: <<app>> }
    spec: { selector: { app: <<app>> }, ports: [{ port: 80, targetPort: http }] }
    EOF
    kubectl -n <<ns>> create service nodeport <<app>>-public --tcp=<<port>> --node-port=<<node-port>>
    kubectl -n <<ns>> set selector service <<app>>-public app=<<app>>
cheats:
  # The selector includes pod-template-hash, so the next rollout breaks it.
  - |
    rs=$(kubectl -n <<ns>> get replicaset -o name)
    kubectl -n <<ns>> expose $rs --name=<<app>> --port=80 --target-port=<<port>>
    kubectl -n <<ns>> expose $rs --name=<<app>>-public --type=NodePort --port=80 --target-port=<<port>>
    kubectl -n <<ns>> patch service <<app>>-public -p '{"spec":{"ports":[{"port":80,"nodePort":<<node-port>>}]}}'
  - kubectl -n <<ns>> create service nodeport <<app>> --tcp=80:<<port>> --node-port=<<node-port>>
