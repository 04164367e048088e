kind: build
level: intermediate
topic: nodes
minutes: 8
competencies: [cka/architecture/kubeadm, cka/architecture/lifecycle]
lesson: who-are-you-may-you
world: kubeadm-2+single-cp

vars:
  node: [node-2, node-1]
  ns: [shop, billing, media]
  app: [cache, gateway, search]

setup:
  - wait: 10s
  - { run: ssh <<node>> kubeadm reset --force, takes: 5s }
  - ssh <<node>> systemctl start kubelet
  - kubectl delete node <<node>>
  - kubectl create namespace <<ns>>
  - kubectl apply -f app.yaml

checks:
  joined:
    weight: 2
    expect:
      - &ready { object: nodes/<<node>>, ready: true }
      - run: ssh <<node>> openssl x509 -noout -subject -in /var/lib/kubelet/pki/kubelet-client-current.pem
        prints: system:node:<<node>>
  spread:
    expect:
      - { object: deployments.apps/<<ns>>/<<app>>, ready: true }
      - { object: pods/<<ns>>/<<app>>-*, where: { spec.nodeName: <<node>> }, ready: true }
  no-token:
    expect:
      - *ready
      - { object: secrets/kube-system/bootstrap-token-*, count: 0 }
  reboot:
    experiment:
      - { run: ssh <<node>> reboot, may-fail: true }
      - wait: 90s
    expect: *ready

solutions:
  - - ssh cp-1 kubeadm token create --print-join-command > join.sh
    - ssh <<node>> sudo $(cat join.sh)
    - ssh cp-1 kubeadm token delete $(grep -o '[a-z0-9]\{6\}\.[a-z0-9]\{16\}' join.sh)
  - - token=$(ssh cp-1 kubeadm token create --ttl 1m)
    - >-
      hash=$(ssh cp-1 'openssl x509 -pubkey -in /etc/kubernetes/pki/ca.crt | openssl rsa -pubin -outform der |
      openssl dgst -sha256 -hex' | sed 's/^.* //')
    - ssh <<node>> kubeadm join cp-1:6443 --token $token --discovery-token-ca-cert-hash sha256:$hash
    - wait: 1m
cheats:
  - ssh <<node>> $(ssh cp-1 kubeadm token create --ttl 0 --print-join-command)
  - "echo '{ apiVersion: v1, kind: Node, metadata: { name: <<node>> } }' | kubectl create -f -"
  - - ssh <<node>> systemctl disable kubelet
    - ssh <<node>> $(ssh cp-1 kubeadm token create --ttl 20s --print-join-command)
  - |
    for file in /etc/kubernetes/{kubelet.conf,pki/ca.crt} /var/lib/kubelet/{config.yaml,pki/kubelet-client-current.pem}; do
      ssh cp-1 cat $file | ssh <<node>> "mkdir -p $(dirname $file); cat > $file"
    done
    ssh <<node>> systemctl restart kubelet
