kind: build
level: advanced
topic: ingress
minutes: 15
competencies: [cka/networking/gateway-api, cka/networking/ingress, ckad/deployment/strategies]
lesson: gateway-api
world: nodes-1+ingress+single-cp

vars:
  ns: [shop, store, market]
  path: [/api, /v1]

setup:
  - kubectl create namespace <<ns>>
  - kubectl -n <<ns>> create -f app.yaml
starts-after: 15s

checks:
  gateway:
    expect: { object: gateways.gateway.networking.k8s.io/<<ns>>/public, ready: true }
  migrated:
    expect:
      - { object: ingresses.networking.k8s.io/<<ns>>/*, count: 0 }
      - run: "curl -sS -m 3 -w 'HTTP %{http_code}' -H 'Host: <<ns>>.example.com' http://192.0.2.10:30080<<path>>/items"
        prints: api-data
      - run: "curl -sS -m 3 -w 'HTTP %{http_code}' -H 'Host: other.example.com' http://192.0.2.10:30080/"
        prints: HTTP 404
  weights:
    expect:
      run: |
        kubectl -n <<ns>> get httproute shop -o json | jq -r '.spec.rules[].backendRefs // []
          | select(any(.name == "web-v2"))
          | "web-v2: \((map(select(.name == "web-v2").weight) | add) * 100 / (map(.weight) | add))%"'
      prints: 'web-v2: 25%'
  split:
    experiment: [{ wait: 1s }]
    expect:
      run: |
        for i in $(seq 40); do curl -sS -m 3 -H 'Host: <<ns>>.example.com' http://192.0.2.10:30080/cart; done | sort | uniq -c | xargs
      prints: [version-1, version-2]

solutions:
  - - &gateway |
      kubectl -n <<ns>> apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: { name: public }
      spec:
        gatewayClassName: nginx
        listeners: [{ name: http, protocol: HTTP, port: 80 }]
      EOF
    - &route |
      kubectl -n <<ns>> apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: { name: shop }
      spec:
        parentRefs: [{ name: public }]
        hostnames: [<<ns>>.example.com]
        rules:
          - matches: [{ path: { type: PathPrefix, value: <<path>> } }]
            backendRefs: [{ name: api, port: 80 }]
          - backendRefs:
              - { name: web-v1, port: 80, weight: 75 }
              - { name: web-v2, port: 80, weight: 25 }
      EOF
    - &delete kubectl -n <<ns>> delete ingress shop
  - - *gateway
    - *route
    - |
      kubectl -n <<ns>> get httproute shop -o yaml | sed 's/weight: 75/weight: 3/; s/weight: 25/weight: 1/' | kubectl replace -f -
    - *delete
cheats:
  - [*gateway, *route]
