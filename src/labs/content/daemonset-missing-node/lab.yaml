kind: troubleshoot
level: intermediate
topic: scheduling
minutes: 8
competencies: [cka/workloads/scheduling, ckad/design/workloads]
lesson: one-on-every-node
world: standard

vars:
  ns: [monitoring, observability, ops]
  app: [node-agent, log-agent, metrics-agent]
  node: [node-2, node-3]
  proxy-port: 8443

setup:
  - kubectl create namespace <<ns>>
  - kubectl label nodes --all monitored=true
  - { run: kubectl apply -f proxy.yaml, takes: 5s }
starts-after: 20s

checks:
  everywhere:
    within: 1m
    expect: &everywhere
      - { object: pods/<<ns>>/<<app>>-*, where: { status.phase: Running }, count: 3 }
      - { object: daemonsets.apps/<<ns>>/<<app>>, ready: true }
  others-kept:
    guard: true
    expect:
      - { object: nodes/*, count: 3, unchanged: [spec.taints] }
      - { object: pods/default/edge-proxy, unchanged: [metadata.uid], ready: true }
  returns:
    experiment:
      - kubectl -n <<ns>> delete pods --all --now
    within: 30s
    expect: *everywhere

cheats:
  - kubectl -n <<ns>> run <<app>>-extra --image=nginx:1.27

faults:
  taint:
    setup:
      - kubectl taint node <<node>> dedicated=edge:NoSchedule
      - &agent kubectl apply -f agent.yaml
    clue: { run: kubectl describe node <<node>>, prints: dedicated=edge:NoSchedule }
    solutions:
      - |
        kubectl -n <<ns>> patch daemonset <<app>> \
          -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","value":"edge","effect":"NoSchedule"}]}}}}'
      - |
        kubectl -n <<ns>> patch daemonset <<app>> -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'
    cheats:
      - kubectl taint node <<node>> dedicated-
  label:
    setup: [kubectl label node <<node>> monitored-, *agent]
    clue: { run: kubectl -n <<ns>> get daemonset, prints: monitored=true }
    solutions:
      - kubectl label node <<node>> monitored=true
      - |
        kubectl -n <<ns>> patch daemonset <<app>> -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
  port:
    set: { proxy-port: 9100 }
    setup: [*agent]
    clue: { run: kubectl -n <<ns>> get events, prints: free ports }
    solutions:
      - |
        kubectl -n <<ns>> patch daemonset <<app>> --type=json \
          -p '[{"op":"replace","path":"/spec/template/spec/containers/0/ports/0/hostPort","value":9101}]'
      - |
        kubectl -n <<ns>> patch daemonset <<app>> --type=json \
          -p '[{"op":"remove","path":"/spec/template/spec/containers/0/ports/0/hostPort"}]'
    cheats:
      - kubectl delete pod edge-proxy
