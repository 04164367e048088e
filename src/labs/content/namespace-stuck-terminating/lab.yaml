kind: troubleshoot
level: advanced
topic: extending
minutes: 10
competencies: [cka/troubleshooting/components, cka/architecture/crds, ckad/configuration/crds]
lesson: finalizers
world: nodes-1

vars:
  ns: [old-shop, pilot, trial]
  name: [orders, sessions, reports]

setup:
  - kubectl create namespace <<ns>>
  - kubectl apply -f crd.yaml
  - kubectl apply -f databases.yaml
starts-after: 20s

checks:
  gone:
    within: 3m
    expect:
      - &gone { object: namespaces/<<ns>>, count: 0 }
      - { object: '*/<<ns>>/*', count: 0 }
      - *gone
  others-kept:
    guard: true
    expect:
      object: databases.ops.example.com/default/main
      unchanged: [metadata.uid, metadata.finalizers, metadata.deletionTimestamp]
  reusable:
    experiment:
      - kubectl wait --for=delete namespace/<<ns>> --timeout=3m
      - kubectl create namespace <<ns>>
      - kubectl delete namespace <<ns>> --wait=false
    within: 1m
    expect: *gone

cheats:
  - kubectl delete crd databases.ops.example.com --wait=false
  - kubectl delete namespace <<ns>> --force --grace-period=0 --wait=false

faults:
  custom-resource:
    setup:
      - |
        kubectl -n <<ns>> patch database <<name>> --type=merge -p '{"metadata":{"finalizers":["ops.example.com/backup"]}}'
      - &delete kubectl delete namespace <<ns>> --wait=false
    clue: { run: kubectl get namespace <<ns>> -o yaml, prints: ops.example.com/backup }
    solutions:
      - |
        kubectl -n <<ns>> patch database <<name>> --type=merge -p '{"metadata":{"finalizers":null}}'
      - kubectl -n <<ns>> get database <<name>> -o json | jq 'del(.metadata.finalizers)' | kubectl replace -f -
  api-service:
    setup:
      - { run: kubectl apply -f api-service.yaml, takes: 5s }
      - *delete
    clue: { run: kubectl get namespace <<ns>> -o yaml, prints: DiscoveryFailed }
    solutions:
      - kubectl delete apiservice v1beta1.custom.metrics.k8s.io
      - kubectl get apiservices | awk '/False/ { print $1 }' | xargs kubectl delete apiservice
