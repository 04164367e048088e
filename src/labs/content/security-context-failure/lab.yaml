level: intermediate
topic: security
competencies: [ckad/configuration/security-contexts, ckad/observability/debugging, cka/troubleshooting/logs]
lesson: security-contexts
world: nodes-1+single-cp

vars:
  ns: [shop, store, market]
  app: [web, portal, docs]
  user: 101
  fs-group: 101
  scratch: /tmp

setup:
  - kubectl create namespace <<ns>>
  - kubectl -n <<ns>> create -f app.yaml

checks:
  ready:
    expect: { object: deployments.apps/<<ns>>/<<app>>, ready: true }
  hardened:
    guard: true
    expect:
      - any:
          - object: &deployment deployments.apps/<<ns>>/<<app>>
            has: { spec.template.spec.securityContext.runAsNonRoot: 'true' }
            lacks: { 'spec.template.spec.containers[0].securityContext.runAsNonRoot': 'false' }
          - { object: *deployment, has: { 'spec.template.spec.containers[0].securityContext.runAsNonRoot': 'true' } }
      - object: *deployment
        has: { 'spec.template.spec.volumes[*].secret.defaultMode': [256, 288] }
        lacks: { 'spec.template.spec.volumes[*].secret.items[*].mode': '> 288' }
      - { object: *deployment, has: { 'spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem': 'true' } }
  serves:
    experiment:
      - kubectl -n <<ns>> delete pods --all
    within: 20s
    expect: { run: 'kubectl -n <<ns>> exec deployment/<<app>> -- curl -sS -m 3 http://localhost:8080/', prints: members-only }

faults:
  root:
    set: { user: 0 }
    clue: { run: kubectl -n <<ns>> get events, prints: non-root policy }
    solutions:
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":101}}}}}'
      - kubectl -n <<ns>> patch deployment <<app>> --type=json -p '[{"op":"remove","path":"/spec/template/spec/securityContext/runAsUser"}]'
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":null},
          "containers":[{"name":"nginx","securityContext":{"runAsNonRoot":true,"runAsUser":101}}]}}}}'
    cheats:
      - kubectl -n <<ns>> patch deployment <<app>> --type=json -p '[{"op":"remove","path":"/spec/template/spec/securityContext/runAsNonRoot"}]'
  read-only:
    set: { scratch: [/var/tmp, /var/cache/nginx] }
    clue: { run: kubectl -n <<ns>> logs deployment/<<app>>, prints: Read-only file system }
    solutions:
      - |
        kubectl -n <<ns>> patch deployment <<app>> --type=json \
          -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/1/mountPath","value":"/tmp"}]'
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"volumes":[{"name":"tmp","emptyDir":{"medium":"Memory"}}],
          "containers":[{"name":"nginx","volumeMounts":[{"name":"tmp","mountPath":"/tmp"}]}]}}}}'
    cheats:
      - kubectl -n <<ns>> patch deployment <<app>> --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/securityContext"}]'
  group:
    set: { fs-group: 'null' }
    clue: { run: kubectl -n <<ns>> get events, prints: 'statuscode: 403' }
    solutions:
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"securityContext":{"fsGroup":101}}}}}'
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"securityContext":{"fsGroup":2000}}}}}'
    cheats:
      - |
        kubectl -n <<ns>> patch deployment <<app>> --type=json \
          -p '[{"op":"replace","path":"/spec/template/spec/volumes/0/secret/defaultMode","value":420}]'
      - |
        kubectl -n <<ns>> patch deployment <<app>> --type=json \
          -p '[{"op":"add","path":"/spec/template/spec/volumes/0/secret/items","value":[{"key":"index.html","path":"index.html","mode":420}]}]'
