level: beginner
topic: ingress
minutes: 8
competencies: [cka/troubleshooting/networking, cka/networking/ingress, ckad/networking/ingress]
lesson: an-ingress-and-nobody
world: nodes-1+ingress+single-cp

vars:
  ns: [shop, store, market]
  api: [orders, catalog]
  class: nginx
  path-type: Prefix
  backend: <<api>>

setup:
  - kubectl create namespace <<ns>>
  - { run: kubectl -n <<ns>> create -f app.yaml, takes: 15s }
  - { traffic: 'http://192.0.2.10:30080/api/items', per-second: 1, headers: { Host: <<ns>>.example.com } }
starts-after: 10s

checks:
  api:
    expect: &api
      run: "curl -sS -m 3 -w 'HTTP %{http_code}' -H 'Host: <<ns>>.example.com' http://192.0.2.10:30080/api/items"
      prints: api-data
  shop:
    expect:
      run: "curl -sS -m 3 -w 'HTTP %{http_code}' -H 'Host: <<ns>>.example.com' http://192.0.2.10:30080/shop"
      prints: storefront
  others:
    guard: true
    expect:
      - run: "curl -sS -m 3 -w 'HTTP %{http_code}' -H 'Host: other.example.com' http://192.0.2.10:30080/api/items"
        prints: HTTP 404
  all-paths:
    experiment: [kubectl -n <<ns>> delete pods --all]
    within: 20s
    expect:
      run: "curl -sS -m 3 -w 'HTTP %{http_code}' -H 'Host: <<ns>>.example.com' http://192.0.2.10:30080/api/v2/users"
      prints: api-data
  other-paths:
    since: 2
    guard: true
    expect:
      run: "curl -sS -m 3 -o /dev/null -w '/other: HTTP %{http_code}' -H 'Host: <<ns>>.example.com' http://192.0.2.10:30080/other"
      prints: HTTP 404

solutions:
  - |
    kubectl -n <<ns>> create ingress shop --class=nginx --dry-run=client -o yaml \
      --rule='<<ns>>.example.com/api*=<<api>>:80' --rule='<<ns>>.example.com/shop*=web:80' | kubectl -n <<ns>> replace -f -
  - |
    kubectl -n <<ns>> patch ingress shop --type=json -p '[
      {"op":"replace","path":"/spec/ingressClassName","value":"nginx"},
      {"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"},
      {"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"<<api>>"}]'
cheats:
  - kubectl -n <<ns>> create ingress all --class=nginx --rule='/*=<<api>>:80'

faults:
  class:
    set: { class: [traefik, public] }
    clue: { run: kubectl -n <<ns>> get ingress, prints: [<<class>>, <<ns>>.example.com] }
  exact:
    set: { path-type: Exact }
    clue: { run: kubectl -n <<ns>> get ingress shop -o yaml, prints: 'pathType: Exact' }
    cheats:
      - kubectl -n <<ns>> create ingress items --class=nginx --rule='<<ns>>.example.com/api/items=<<api>>:80'
      - |
        kubectl -n <<ns>> patch ingress shop --type=json -p '[
          {"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/"},
          {"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"}]'
  backend:
    set: { backend: [<<api>>-svc, <<api>>-api] }
    clue: { run: kubectl -n <<ns>> describe ingress shop, prints: '"<<backend>>" not found' }
