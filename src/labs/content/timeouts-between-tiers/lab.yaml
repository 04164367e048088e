level: intermediate
topic: services
minutes: 12
competencies: [cka/troubleshooting/networking, cka/networking/network-policies, ckad/networking/network-policies]
lesson: default-denied
world: nodes-2+dns+single-cp

vars:
  ns: [shop, store, market]
  dns-protocol: UDP
  port: 8080
  caller: cart

setup:
  - kubectl create namespace <<ns>>
  - { run: kubectl -n <<ns>> create -f app.yaml, takes: 12s }
  - { run: kubectl -n <<ns>> exec client -- curl -s -m 5 http://cart, may-fail: true, takes: 7s }
starts-after: 20s

checks:
  request:
    expect: &request
      run: kubectl -n <<ns>> exec client -- curl -sS -m 5 -w 'HTTP %{http_code}' http://cart
      prints: [HTTP 200, '"payment":{']
  ingress:
    guard: true
    expect: { run: kubectl -n <<ns>> exec client -- curl -sS -m 2 http://payment, exit: '> 0' }
  egress:
    guard: true
    expect:
      run: kubectl -n <<ns>> exec deployment/cart -- wget -qO- -T 2 $(kubectl -n <<ns>> get service ledger -o jsonpath={.spec.clusterIP})
      exit: '> 0'
  apps-kept:
    guard: true
    expect:
      object: deployments.apps/<<ns>>/*
      where: { metadata.name: [cart, payment, ledger], spec.replicas: '>= 1' }
      count: 3
      unchanged: ['spec.template.spec.containers[0].env']
  survives:
    experiment:
      - kubectl -n <<ns>> delete pods -l app
    within: 20s
    expect: *request
  nothing-opened:
    since: 2
    guard: true
    expect:
      no-new-connections: <<ns>>/*
      except:
        - { from: <<ns>>/cart, to: [<<ns>>/payment, kube-system/*] }
        - { from: <<ns>>/cart, port: 53 }

faults:
  dns:
    set: { dns-protocol: TCP }
    clue: { run: kubectl -n <<ns>> describe networkpolicy cart, prints: 'To Port: 53/TCP' }
    solutions:
      - |
        kubectl -n <<ns>> patch networkpolicy cart --type=json \
          -p '[{"op":"add","path":"/spec/egress/0/ports/-","value":{"port":53,"protocol":"UDP"}}]'
      - |
        kubectl -n <<ns>> patch networkpolicy cart --type=json -p '[{"op":"remove","path":"/spec/egress/0/ports"}]'
    cheats:
      - &open kubectl -n <<ns>> delete networkpolicy cart
      - |
        kubectl -n <<ns>> set env deployment/cart \
          PAYMENT_URL=http://$(kubectl -n <<ns>> get service payment -o jsonpath={.spec.clusterIP})
  port:
    set: { port: 80 }
    clue: { run: kubectl -n <<ns>> describe networkpolicy cart, prints: 'To Port: 80/TCP' }
    solutions:
      - |
        kubectl -n <<ns>> patch networkpolicy cart --type=json \
          -p '[{"op":"replace","path":"/spec/egress/1/ports/0/port","value":8080}]'
      - |
        kubectl -n <<ns>> patch networkpolicy cart --type=json -p '[{"op":"remove","path":"/spec/egress/1/ports"}]'
    cheats:
      - *open
      - |
        kubectl -n <<ns>> patch networkpolicy cart --type=json -p '[{"op":"replace","path":"/spec/egress/1","value":{"ports":[{"port":8080}]}}]'
  label:
    set: { caller: [basket, cart-api] }
    clue: { run: kubectl -n <<ns>> describe networkpolicy payment, prints: app=<<caller>> }
    solutions:
      - |
        kubectl -n <<ns>> patch networkpolicy payment --type=json \
          -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector/matchLabels/app","value":"cart"}]'
      - |
        kubectl -n <<ns>> patch networkpolicy payment --type=json \
          -p '[{"op":"add","path":"/spec/ingress/-","value":{"from":[{"podSelector":{"matchLabels":{"app":"cart"}}}]}}]'
    cheats:
      - kubectl -n <<ns>> delete networkpolicy payment
      - |
        kubectl -n <<ns>> patch networkpolicy payment --type=json \
          -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector","value":{"matchExpressions":[{"key":"app","operator":"Exists"}]}}]'
