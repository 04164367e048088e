kind: build
level: advanced
topic: extending
minutes: 20
competencies: [cka/architecture/crds]
lesson: why-three-objects
world: nodes-1

vars:
  app: [web, shop, api]
  replicas: { from: 2, to: 3 }

setup:
  - { run: orrery load replicas.js, takes: 5s }
  - kubectl create deployment <<app>> --image=nginx:1.27 --replicas=<<replicas>>
starts-after: 2s

checks:
  ready:
    expect:
      - &ready { object: deployments.apps/default/<<app>>, ready: true }
      - &own
        object: pods/default/*
        labels: { app: <<app>> }
        count: <<replicas>>
        has: { 'metadata.ownerReferences[*].kind': ReplicaSet }
  heals:
    experiment:
      - kubectl delete pods -l app=<<app>> --wait=false
      - { wait: 10s }
    within: 30s
    expect: [*ready, *own]
  scales:
    experiment:
      - kubectl scale deployment <<app>> --replicas=5
      - kubectl wait deployment <<app>> --for=jsonpath={.status.readyReplicas}=5 --timeout=40s
      - kubectl scale deployment <<app>> --replicas=<<replicas>>
      - { wait: 10s }
    within: 30s
    expect: [*ready, *own]
  rolls-out:
    experiment:
      - kubectl set env deployment/<<app>> VERSION=2
      - kubectl rollout status deployment/<<app>> --timeout=60s
    within: 30s
    expect:
      - *own
      - { object: pods/default/*, labels: { app: <<app>> }, has: { 'spec.containers[*].env[*].name': VERSION } }
  replaced:
    guard: true
    expect:
      - { object: serviceaccounts/orrery-extensions/*, labels: { kube-orrery.example/replaces: replicaset } }
      - { object: configmaps/orrery-extensions/*, labels: { kube-orrery.example/kind: controller } }

solutions:
  # It replaces all of reconcile, because the student has usually edited it before opening this hint.
  - - &body |
      cat > body.txt <<'EOF'
      export function reconcile({ namespace, name }, api) {
        const rs = api.get('ReplicaSet', namespace, name)
        if (!rs || rs.metadata.deletionTimestamp) return

        const pods = api.uncached
          .list('Pod', { namespace, owner: rs })
          .filter((pod) => !pod.metadata.deletionTimestamp)
        const { template, replicas } = rs.spec
        const ownerReferences = [api.ownerReference(rs)]
        const metadata = { ...template.metadata, namespace, generateName: name + '-', ownerReferences }
        for (let n = pods.length; n < replicas; n++) api.create({ kind: 'Pod', metadata, spec: template.spec })
        for (const pod of pods.slice(replicas)) api.delete(pod)

        reportStatus(rs, pods, api)
      }

      EOF
    - &load |
      { cat body.txt; sed -n '/^function reportStatus/,$p' replicas.js; } > new.txt
      mv new.txt replicas.js
      orrery load replicas.js
  - - sed -i '5i if (rs.spec.replicas > 0) {\nconsole.log(name)\n}' replicas.js
    - *body
    - sed -i 's/api.uncached/api/' body.txt
    - *load
cheats:
  - orrery unload replicas
  - - *body
    - sed -i '/api.delete/d' body.txt
    - *load
