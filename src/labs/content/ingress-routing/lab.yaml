kind: build
level: beginner
topic: ingress
minutes: 8
competencies: [cka/networking/ingress, ckad/networking/ingress]
lesson: an-ingress-and-nobody
world: nodes-1+ingress+single-cp

vars:
  ns: [shop, store, market]
  api: [orders, catalog]
  path: [/api, /v1]

setup:
  - kubectl create namespace <<ns>>
  - kubectl -n <<ns>> create -f app.yaml
starts-after: 15s

checks:
  web:
    expect:
      - object: ingresses.networking.k8s.io/<<ns>>/public
      - run: "curl -sS -m 3 -w 'HTTP %{http_code}' -H 'Host: <<ns>>.example.com' http://192.0.2.10:30080/cart"
        prints: storefront
  api:
    expect:
      run: "curl -sS -m 3 -w 'HTTP %{http_code}' -H 'Host: <<ns>>.example.com' http://192.0.2.10:30080<<path>>/items"
      prints: api-data
  admin:
    expect:
      run: "curl -sS -m 3 -w 'HTTP %{http_code}' -H 'Host: admin.example.com' http://192.0.2.10:30080<<path>>/users"
      prints: back-office
  others:
    guard: true
    expect:
      run: "curl -sS -m 3 -w 'HTTP %{http_code}' -H 'Host: other.example.com' http://192.0.2.10:30080<<path>>"
      prints: HTTP 404

solutions:
  - |
    kubectl -n <<ns>> create ingress public --class=nginx \
      --rule='<<ns>>.example.com<<path>>*=<<api>>:80' \
      --rule='<<ns>>.example.com/*=web:80' \
      --rule='admin.example.com/*=admin:80'
  - |
    kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class=true
    kubectl -n <<ns>> create ingress public --rule='admin.example.com/*=admin:http' \
      --rule='<<ns>>.example.com/*=web:http' --rule='<<ns>>.example.com<<path>>*=<<api>>:http'
cheats:
  - |
    kubectl -n <<ns>> create ingress public --class=nginx \
      --rule='<<path>>*=<<api>>:80' --rule='/*=web:80' --rule='admin.example.com/*=admin:80'
