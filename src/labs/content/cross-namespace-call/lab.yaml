level: beginner
topic: services
competencies: [cka/troubleshooting/networking, cka/networking/connectivity, ckad/networking/services]
lesson: name-of-another-namespace
world: nodes-2+dns+single-cp

vars:
  ns: [shop, store, market]
  other: [billing, finance]
  host: payment.<<other>>
  namespaces: '{ matchLabels: { kubernetes.io/metadata.name: <<ns>> } }'

setup:
  - kubectl create namespace <<ns>>; kubectl create namespace <<other>>
  - { run: kubectl create -f app.yaml, takes: 12s }
  - { run: kubectl -n <<ns>> exec client -- curl -s http://cart, takes: 5s }
starts-after: 2s

checks:
  request:
    expect: &request
      run: kubectl -n <<ns>> exec client -- curl -sS -m 5 -w 'HTTP %{http_code}' http://cart
      prints: [HTTP 200, '"payment":{']
  one-copy:
    guard: true
    expect:
      - { object: deployments.apps/<<other>>/payment }
      - { object: pods/<<ns>>/*, where: { 'spec.containers[*].args[*]': payment }, count: 0 }
  isolated:
    guard: true
    expect: { run: kubectl -n <<ns>> exec client -- curl -sS -m 2 http://payment.<<other>>, exit: '> 0' }
  survives:
    experiment:
      - kubectl -n <<ns>> delete pods -l app=cart
      - kubectl -n <<other>> delete pods --all
      - kubectl -n <<other>> get service payment -o json | jq 'del(.spec.clusterIP, .spec.clusterIPs)' | kubectl replace --force -f -
      - wait: 5s
    within: 45s
    expect: *request
  nothing-opened:
    since: 2
    guard: true
    expect:
      no-new-connections: [<<ns>>/*, <<other>>/*]
      except: { from: <<ns>>/cart, to: <<other>>/payment }

faults:
  short-name:
    set: { host: payment }
    clue: { run: kubectl -n <<ns>> describe deployment cart, prints: 'PAYMENT_URL:*http://payment' }
    solutions:
      - kubectl -n <<ns>> set env deployment/cart PAYMENT_URL=http://payment.<<other>>
      - kubectl -n <<ns>> create service externalname payment --external-name=payment.<<other>>.svc.cluster.local
    cheats:
      - kubectl -n <<ns>> set env deployment/cart PAYMENT_URL-
      - |
        ip=$(kubectl -n <<other>> get pods -o jsonpath='{.items[0].status.podIP}')
        kubectl -n <<ns>> set env deployment/cart PAYMENT_URL=http://$ip:8080
      - |
        ip=$(kubectl -n <<other>> get service payment -o jsonpath='{.spec.clusterIP}')
        kubectl -n <<ns>> set env deployment/cart PAYMENT_URL=http://$ip
  policy:
    set: { namespaces: 'null' }
    lesson: default-denied
    clue: { run: kubectl -n <<other>> describe networkpolicy, prints: 'PodSelector: app=cart' }
    solutions:
      - |
        kubectl -n <<other>> patch networkpolicy payment --type=json \
          -p '[{"op":"add","path":"/spec/ingress/0/from/0/namespaceSelector","value":{"matchLabels":{"kubernetes.io/metadata.name":"<<ns>>"}}}]'
      - |
        kubectl label namespace <<ns>> team=shop
        kubectl -n <<other>> patch networkpolicy payment --type=json \
          -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"namespaceSelector":{"matchLabels":{"team":"shop"}},"podSelector":{"matchLabels":{"app":"cart"}}}}]'
    cheats:
      - kubectl -n <<other>> delete networkpolicy payment
      - |
        kubectl -n <<other>> patch networkpolicy payment --type=json -p '[{"op":"add","path":"/spec/ingress/0/from/0/namespaceSelector","value":{}}]'
