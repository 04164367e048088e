kind: troubleshoot
level: advanced
topic: control-plane
minutes: 12
competencies: [cka/troubleshooting/components, cka/architecture/lifecycle]
lesson: static-pods
world: kubeadm-1+single-cp

vars:
  ns: [shop, billing, media]
  app: [web, api, frontend]
  replicas: { from: 2, to: 4 }
  certificate: apiserver
  component: kube-apiserver

setup:
  - wait: 10s
  - kubectl create namespace <<ns>>
  - { run: kubectl -n <<ns>> create deployment <<app>> --image=nginx:1.27, takes: 15s }
  - |
    ssh cp-1 bash <<'EOF'
    printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncertificateValidityPeriod: 1s\n' > /tmp/short.yaml
    kubeadm certs renew <<certificate>> --config /tmp/short.yaml
    rm /tmp/short.yaml
    EOF
  - { run: "ssh cp-1 'crictl stop $(crictl ps -q --name <<component>>)'", takes: 5s }
  - { run: &scale kubectl -n <<ns>> scale deployment <<app>> --replicas=<<replicas>>, may-fail: true }
starts-after: 45s

checks:
  scaled:
    weight: 2
    expect: &ready { object: deployments.apps/<<ns>>/<<app>>, ready: true, has: { spec.replicas: <<replicas>> } }
  template-kept:
    guard: true
    expect: { object: deployments.apps/<<ns>>/<<app>>, unchanged: [metadata.uid, spec.template.spec] }
  deploys:
    experiment:
      - kubectl create deployment smoke-test --image=nginx:1.27
    within: 1m
    expect: { object: deployments.apps/default/smoke-test, ready: true }

solutions:
  - - ssh cp-1 kubeadm certs renew <<certificate>>
    - ssh cp-1 'cd /etc/kubernetes && mv manifests/<<component>>.yaml . && sleep 20 && mv <<component>>.yaml manifests/'
    - wait: 30s
    - *scale
    - kubectl -n <<ns>> rollout status deployment/<<app>> --timeout=2m
  - - ssh cp-1 kubeadm certs renew all
    - { run: ssh cp-1 reboot, may-fail: true }
    - wait: 2m
    - *scale
cheats:
  - - { run: ssh cp-1 reboot, may-fail: true }
    - wait: 2m
    - { run: *scale, may-fail: true }

faults:
  serving:
    clue: { run: kubectl get nodes, prints: certificate has expired }
    cheats:
      - [ssh cp-1 kubeadm certs renew all, { run: *scale, may-fail: true }]
  scheduler:
    set: { certificate: scheduler.conf, component: kube-scheduler }
    clue: { run: ssh cp-1 kubeadm certs check-expiration, prints: <invalid> }
    cheats:
      - ssh cp-1 kubeadm certs renew all
      - |
        kubectl -n <<ns>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"nodeName":"node-1"}}}}'
  etcd-client:
    set: { certificate: apiserver-etcd-client }
    clue: { run: ssh cp-1 kubeadm certs check-expiration, prints: <invalid> }
  controller-manager:
    set: { certificate: controller-manager.conf, component: kube-controller-manager }
    clue: { run: ssh cp-1 kubeadm certs check-expiration, prints: <invalid> }
