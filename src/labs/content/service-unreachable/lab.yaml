kind: troubleshoot
level: beginner
topic: services
minutes: 8
competencies: [cka/troubleshooting/networking, cka/networking/services, ckad/networking/services]
lesson: typo-in-a-selector

vars:
  ns: [shop, store, market]
  app: [checkout, payments, orders]
  selector: <<app>>
  target-port: 80
  probe-path: /

setup:
  - kubectl create namespace <<ns>>
  - kubectl apply -f app.yaml

checks:
  pods-ready:
    expect: { object: deployments.apps/<<ns>>/<<app>>, ready: true, has: { spec.replicas: '>= 2' } }
  endpoints:
    expect: { object: services/<<ns>>/<<app>>, endpoints: '>= 2' }
  probe-kept:
    guard: true
    expect:
      object: deployments.apps/<<ns>>/<<app>>
      has: { 'spec.template.spec.containers[0].readinessProbe.httpGet.path': '*' }
  request:
    weight: 2
    expect: &request
      run: kubectl -n <<ns>> exec client -- curl -sS -m 3 -o /dev/null -w 'HTTP %{http_code}' http://<<app>>
      prints: HTTP 200
  survives:
    experiment:
      - kubectl -n <<ns>> delete pods -l app
      - kubectl -n <<ns>> rollout status deployment/<<app>> --timeout=60s
      - wait: 5s
    expect: *request

faults:
  selector:
    set: { selector: [<<app>>-v1, <<app>>-svc] }
    clue: { run: kubectl -n <<ns>> describe service <<app>>, prints: app=<<selector>> }
    solutions:
      - kubectl -n <<ns>> set selector service <<app>> app=<<app>>
      - - kubectl -n <<ns>> delete service <<app>>
        - kubectl -n <<ns>> expose deployment <<app>> --port=80
    cheats:
      - kubectl -n <<ns>> label pods -l app=<<app>> app=<<selector>> --overwrite
  target-port:
    set: { target-port: [8080, 8000, 3000] }
    lesson: port-and-target-port
    clue: { run: kubectl -n <<ns>> describe service <<app>>, prints: <<target-port>>/TCP }
    solutions:
      - |
        kubectl -n <<ns>> patch service <<app>> -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
      - |
        kubectl -n <<ns>> patch service <<app>> -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
    cheats:
      - kubectl -n <<ns>> rollout restart deployment/<<app>>
  probe:
    set: { probe-path: [/healthz, /ready] }
    lesson: readiness-takes-a-pod-out
    clue: { run: kubectl -n <<ns>> get events, prints: 'statuscode: 404' }
    solutions:
      - |
        kubectl -n <<ns>> patch deployment <<app>> --type=json \
          -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/path","value":"/"}]'
      - |
        kubectl -n <<ns>> get deployment <<app>> -o yaml | sed 's#path: <<probe-path>>#path: /index.html#' | kubectl replace -f -
    cheats:
      - |
        kubectl -n <<ns>> patch deployment <<app>> --type=json \
          -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
      - |
        for pod in $(kubectl -n <<ns>> get pods -l app=<<app>> -o name); do
          kubectl -n <<ns>> exec $pod -- touch /usr/share/nginx/html<<probe-path>>
        done
