kind: build
level: advanced
topic: control-plane
minutes: 15
world: kubeadm-1
competencies: [cka/troubleshooting/components, cka/architecture/ha]
lesson: etcd-loses-members
starts-after: 15s

vars:
  ns: [billing, catalog, shipping]
  record: [ledger, orders, inventory]
  pki: /etc/kubernetes/pki/etcd
  tls: --cacert=<<pki>>/ca.crt --cert=<<pki>>/server.crt --key=<<pki>>/server.key

setup:
  - wait: 8s
  - ssh cp-1 'mkdir -p /var/backups && etcdctl <<tls>> snapshot save /var/backups/etcd-nightly.db'
  - kubectl create namespace <<ns>> && kubectl -n <<ns>> create configmap <<record>> --from-literal=entries=42
  - power-off: cp-2
  - power-off: cp-3

checks:
  healthy:
    expect: { run: ssh cp-1 etcdctl <<tls>> endpoint health --cluster --command-timeout=1s }
  writes:
    expect: { run: kubectl create configmap write-test }
  data-kept:
    guard: true
    expect: { object: configmaps/<<ns>>/<<record>>, unchanged: [metadata.uid, data] }
  latest:
    expect: { run: kubectl -n <<ns>> get configmap <<record>> -o name }
  keeps-members:
    experiment:
      - ssh cp-1 etcdctl <<tls>> member add cp-4 --learner --peer-urls=https://192.0.2.4:2380
      - ssh cp-1 'crictl stop $(crictl ps -q --name etcd)'
      - wait: 15s
    within: 1m
    expect: { run: ssh cp-1 etcdctl <<tls>> member list, prints: 192.0.2.4 }

solutions:
  - - &force |
      ssh cp-1 "sed -i 's/^\( *\)- etcd$/&\n\1- --force-new-cluster/' /etc/kubernetes/manifests/etcd.yaml"
    - wait: 20s
    - ssh cp-1 sed -i /force-new-cluster/d /etc/kubernetes/manifests/etcd.yaml
  - - ssh cp-1 etcdctl <<tls>> snapshot save now.db
    - |
      ssh cp-1 etcdutl snapshot restore now.db --data-dir /var/lib/etcd-restored --name cp-1 \
        --initial-cluster cp-1=https://192.0.2.1:2380 --initial-advertise-peer-urls https://192.0.2.1:2380 \
        --bump-revision 1000000000 --mark-compacted
    - &use-restored |
      ssh cp-1 "sed -i 's#path: /var/lib/etcd#&-restored#' /etc/kubernetes/manifests/etcd.yaml"

cheats:
  - *force
  - - ssh cp-1 etcdutl snapshot restore /var/backups/etcd-nightly.db --data-dir /var/lib/etcd-restored
    - *use-restored
