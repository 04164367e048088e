level: intermediate
topic: storage
competencies: [cka/storage/volume-types, cka/storage/claims, ckad/design/volumes]
lesson: persistent-volumes
world: nodes-1+single-cp

vars:
  ns: [shop, store, market]
  app: [gallery, wiki, forum]
  order: { from: 1000, to: 9999 }
  mount: /srv/uploads
  source: 'persistentVolumeClaim: { claimName: <<app>> }'

setup:
  - kubectl create namespace <<ns>>
  - { run: kubectl -n <<ns>> create -f app.yaml, takes: 25s }
  - kubectl -n <<ns>> exec deployment/<<app>> -- sh -c 'mkdir -p /srv/uploads; echo receipt-<<order>> > /srv/uploads/receipt.txt'
starts-after: 2s

checks:
  ready:
    guard: true
    expect: { object: deployments.apps/<<ns>>/<<app>>, ready: true }
  new-files:
    experiment:
      - kubectl -n <<ns>> exec deployment/<<app>> -- sh -c 'mkdir -p /srv/uploads; echo saved > /srv/uploads/lab-check'
      - kubectl -n <<ns>> delete pods --all
    within: 20s
    expect:
      - &claim
        object: deployments.apps/<<ns>>/<<app>>
        has: { 'spec.template.spec.volumes[*].persistentVolumeClaim.claimName': <<app>> }
        lacks: { 'spec.template.spec.volumes[*].hostPath': '*' }
      - { run: kubectl -n <<ns>> exec deployment/<<app>> -- cat /srv/uploads/lab-check, prints: saved }
  old-files:
    experiment:
      - kubectl -n <<ns>> delete pods --all
    within: 20s
    expect: { run: kubectl -n <<ns>> exec deployment/<<app>> -- cat /srv/uploads/receipt.txt, prints: receipt-<<order>> }

solutions:
  - - kubectl -n <<ns>> exec deployment/<<app>> -- cat /srv/uploads/receipt.txt > receipt.txt
    - &fix |
      kubectl -n <<ns>> patch deployment <<app>> --type=json -p '[
        {"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","persistentVolumeClaim":{"claimName":"<<app>>"}}},
        {"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"/srv/uploads"}]'
      kubectl -n <<ns>> rollout status deployment/<<app>>
    - kubectl -n <<ns>> exec -i deployment/<<app>> -- tee /srv/uploads/receipt.txt < receipt.txt
  - - kubectl -n <<ns>> cp $(kubectl -n <<ns>> get pods -o jsonpath='{.items[0].metadata.name}'):/srv/uploads/receipt.txt saved.txt
    - *fix
    - wait: 5s
    - kubectl -n <<ns>> cp saved.txt $(kubectl -n <<ns>> get pods -o jsonpath='{.items[0].metadata.name}'):/srv/uploads/receipt.txt
cheats:
  - *fix

faults:
  empty-dir:
    set: { source: 'emptyDir: {}' }
    fixed: *claim
    clue: { run: kubectl -n <<ns>> describe deployment, prints: EmptyDir }
  mount-path:
    set: { mount: [/srv/upload, /var/uploads] }
    fixed:
      object: deployments.apps/<<ns>>/<<app>>
      has: { 'spec.template.spec.containers[*].volumeMounts[*].mountPath': [/srv, /srv/uploads*] }
    clue: { run: kubectl -n <<ns>> describe deployment, prints: <<mount>> from data }
