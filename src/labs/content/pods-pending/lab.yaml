kind: troubleshoot
level: intermediate
topic: scheduling
minutes: 8
competencies: [cka/workloads/scheduling, ckad/configuration/resources, ckad/observability/debugging]
lesson: let-in-not-drawn-in
world: nodes-2

vars:
  ns: [data, research, finance]
  app: [scorer, renderer, trainer]
  pool: [batch, compute, secure]
  selected: <<pool>>
  effect: NoSchedule
  cpu: 250m

setup:
  - kubectl create namespace <<ns>>
  - kubectl label node node-2 pool=<<pool>>
  - kubectl taint node node-2 dedicated=<<pool>>:NoSchedule
  - kubectl apply -f app.yaml
starts-after: 15s

checks:
  running:
    expect:
      - { object: deployments.apps/<<ns>>/<<app>>, has: { spec.replicas: 2 }, ready: true }
      - { object: pods/<<ns>>/<<app>>-*, has: { spec.nodeName: node-2 } }
  nodes-kept:
    guard: true
    expect: { object: nodes/*, count: 2, unchanged: [spec.taints, metadata.labels] }
  requests-kept:
    guard: true
    expect:
      any:
        - object: deployments.apps/<<ns>>/<<app>>
          has: { 'spec.template.spec.containers[0].resources.requests.cpu': '>= 250m' }
        # A missing request defaults to the limit.
        - object: deployments.apps/<<ns>>/<<app>>
          has: { 'spec.template.spec.containers[0].resources.limits.cpu': '>= 250m' }
          lacks: { 'spec.template.spec.containers[0].resources.requests.cpu': '*' }
  only-there:
    experiment:
      - kubectl -n <<ns>> rollout status deployment/<<app>> --timeout=10s
      - kubectl cordon node-2
      - kubectl -n <<ns>> delete pods --all
      - wait: 10s
    expect:
      - { object: deployments.apps/<<ns>>/<<app>>, lacks: { spec.template.spec.nodeName: '*' } }
      - { object: pods/<<ns>>/<<app>>-*, lacks: { spec.nodeName: node-1 } }

cheats:
  - |
    kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'

faults:
  selector:
    set: { selected: [<<pool>>-pool, <<pool>>-v1] }
    clue: { run: kubectl -n <<ns>> get events, prints: node affinity/selector }
    solutions:
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"nodeSelector":{"pool":"<<pool>>"}}}}}'
      - |
        kubectl -n <<ns>> patch deployment <<app>> \
          -p '{"spec":{"template":{"spec":{"nodeSelector":{"pool":null,"kubernetes.io/hostname":"node-2"}}}}}'
    cheats:
      - kubectl label node node-2 pool=<<selected>> --overwrite
  toleration:
    set: { effect: NoExecute }
    clue: { run: kubectl -n <<ns>> get events, prints: untolerated taint }
    solutions:
      - |
        kubectl -n <<ns>> patch deployment <<app>> --type=json \
          -p '[{"op":"replace","path":"/spec/template/spec/tolerations/0/effect","value":"NoSchedule"}]'
      - |
        kubectl -n <<ns>> patch deployment <<app>> \
          -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","operator":"Exists"}]}}}}'
    cheats:
      - kubectl taint node node-2 dedicated-
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"nodeName":"node-2"}}}}'
  requests:
    set: { cpu: '250' }
    lesson: fits-nowhere
    clue: { run: kubectl -n <<ns>> get events, prints: Insufficient cpu }
    solutions:
      - kubectl -n <<ns>> set resources deployment/<<app>> --requests=cpu=250m
      - |
        kubectl -n <<ns>> patch deployment <<app>> --type=json \
          -p '[{"op":"replace","path":"/spec/template/spec/containers/0/resources","value":{"limits":{"cpu":"0.5"}}}]'
    cheats:
      - kubectl -n <<ns>> set resources deployment/<<app>> --requests=cpu=0
