level: advanced
topic: incidents
minutes: 25
competencies:
  - cka/troubleshooting/networking
  - cka/networking/gateway-api
  - cka/networking/network-policies
  - ckad/observability/debugging
  - ckad/configuration/security-contexts
world: nodes-2+dns+ingress+single-cp

vars:
  ns: [shop, store, market]
  other: [billing, finance]

setup:
  - for ns in infra <<ns>> <<other>>; do kubectl create namespace $ns; done
  - kubectl label namespace <<other>> pod-security.kubernetes.io/enforce=restricted
  - { run: kubectl create -f app.yaml, takes: 15s }
  - { traffic: 'http://192.0.2.10:30080/', per-second: 1 }
starts-after: 10s

checks:
  payment:
    expect: &ready { object: deployments.apps/<<other>>/payment, ready: true }
  request:
    weight: 2
    expect: &request
      run: curl -sS -m 5 -w 'HTTP %{http_code}' http://192.0.2.10:30080/
      prints: [HTTP 200, '"payment":{']
  hardened:
    guard: true
    expect:
      - { object: namespaces/<<other>>, labels: { pod-security.kubernetes.io/enforce: restricted } }
      - { object: gateways.gateway.networking.k8s.io/infra/public, unchanged: [spec] }
      - { object: services/<<ns>>/ledger, endpoints: '>= 1' }
      - run: kubectl -n <<ns>> exec deployment/cart -- wget -qO- -T 2 $(kubectl -n <<ns>> get service ledger -o jsonpath={.spec.clusterIP})
        exit: '> 0'
  survives:
    experiment:
      - kubectl -n <<other>> delete pods --all
      - kubectl -n <<other>> get service payment -o json | jq 'del(.spec.clusterIP, .spec.clusterIPs)' | kubectl replace --force -f -
      - wait: 5s
    within: 45s
    expect: *request

plant: 3
faults:
  pod-security:
    lesson: security-contexts
    clue: { run: kubectl -n <<other>> get events, prints: violates PodSecurity }
    fixed: *ready
    solutions:
      - |
        kubectl -n <<other>> patch deployment payment -p '
        spec:
          template:
            spec:
              securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: RuntimeDefault } }
              containers:
                - name: app
                  securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }'
      - |
        kubectl -n <<other>> patch deployment payment --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/securityContext",
          "value":{"runAsNonRoot":true,"runAsUser":65532,"seccompProfile":{"type":"RuntimeDefault"},"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}}]'
    cheats:
      - kubectl label namespace <<other>> pod-security.kubernetes.io/enforce-
  grant:
    lesson: gateway-api
    clue: { run: kubectl -n infra describe httproute cart, prints: RefNotPermitted }
    fixed:
      object: httproutes.gateway.networking.k8s.io/infra/*
      lacks: { 'status.parents[*].conditions[*].reason': RefNotPermitted }
    solutions:
      - |
        kubectl -n <<ns>> apply -f - <<EOF
        apiVersion: gateway.networking.k8s.io/v1beta1
        kind: ReferenceGrant
        metadata: { name: routes-from-infra }
        spec:
          from: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: infra }]
          to: [{ group: "", kind: Service, name: cart }]
        EOF
      - |
        kubectl -n <<ns>> apply -f - <<EOF
        apiVersion: gateway.networking.k8s.io/v1beta1
        kind: ReferenceGrant
        metadata: { name: all-services }
        spec:
          from: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: infra }]
          to: [{ group: "", kind: Service }]
        EOF
    cheats:
      - kubectl -n infra create service externalname cart --external-name=cart.<<ns>>.svc.cluster.local
  dns:
    lesson: default-denied
    clue: { run: kubectl -n <<ns>> describe networkpolicy cart, prints: Allowing egress }
    fixed: { run: kubectl -n <<ns>> exec deployment/cart -- nslookup kubernetes.default.svc.cluster.local }
    solutions:
      - |
        kubectl -n <<ns>> patch networkpolicy cart --type=json \
          -p '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53,"protocol":"UDP"},{"port":53,"protocol":"TCP"}]}}]'
      - |
        kubectl -n <<ns>> patch networkpolicy cart --type=json \
          -p '[{"op":"add","path":"/spec/egress/0/to/-","value":{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kube-system"}}}}]'
    cheats:
      - kubectl -n <<ns>> delete networkpolicy cart
      - |
        ip=$(kubectl -n <<other>> get service payment -o jsonpath='{.spec.clusterIP}')
        kubectl -n <<ns>> set env deployment/cart PAYMENT_URL=http://$ip
