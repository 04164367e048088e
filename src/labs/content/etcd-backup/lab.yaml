kind: build
level: beginner
topic: control-plane
minutes: 8
world: kubeadm-1+single-cp
competencies: [cka/architecture/lifecycle]
lesson: when-a-write-is-safe
starts-after: 5s

vars:
  ns: [billing, catalog, shipping]
  directory: [/opt/backup, /srv/etcd-backup, /var/backups/etcd]
  file: [pre-upgrade.db, etcd-snapshot.db, before-maintenance.db]
  pki: /etc/kubernetes/pki/etcd
  tls: --cacert=<<pki>>/ca.crt --cert=<<pki>>/server.crt --key=<<pki>>/server.key

setup:
  - wait: 5s
  - ssh cp-1 'mkdir -p <<directory>> && etcdctl <<tls>> snapshot save <<directory>>/last-week.db'
  - ssh node-1 mkdir -p /srv/offsite
  - kubectl create namespace <<ns>> && kubectl -n <<ns>> create configmap settings --from-literal=mode=live

checks:
  valid:
    expect: { run: ssh cp-1 etcdutl snapshot status <<directory>>/<<file>> }
  copied:
    expect:
      run: |
        copy=$(ssh node-1 etcdutl snapshot status /srv/offsite/<<file>>) && echo "$copy" &&
          test "$copy" = "$(ssh cp-1 etcdutl snapshot status <<directory>>/<<file>>)"
  untouched:
    guard: true
    expect: { object: configmaps/<<ns>>/settings, unchanged: [metadata.uid, data] }
  restores:
    weight: 2
    experiment:
      - kubectl -n <<ns>> delete configmap settings
      - |
        ssh cp-1 'mv /etc/kubernetes/manifests/etcd.yaml /tmp/ && sleep 5 && rm -rf /var/lib/etcd &&
          etcdutl snapshot restore <<directory>>/<<file>> --data-dir /var/lib/etcd --bump-revision 1000000 --mark-compacted &&
          mv /tmp/etcd.yaml /etc/kubernetes/manifests/'
      - wait: 10s
    expect: { run: kubectl -n <<ns>> get configmap settings -o name }

solutions:
  - - |
      ssh cp-1 etcdctl --endpoints=https://127.0.0.1:2379 \
        --cacert=<<pki>>/ca.crt \
        --cert=<<pki>>/server.crt \
        --key=<<pki>>/server.key \
        snapshot save <<directory>>/<<file>>
    - ssh cp-1 scp <<directory>>/<<file>> node-1:/srv/offsite/
  - - kubectl -n kube-system exec etcd-cp-1 -- etcdctl <<tls>> snapshot save /var/lib/etcd/<<file>>
    - ssh cp-1 mv /var/lib/etcd/<<file>> <<directory>>/
    - ssh cp-1 cat <<directory>>/<<file>> | ssh node-1 'cat > /srv/offsite/<<file>>'

cheats:
  - ssh cp-1 'cp <<directory>>/last-week.db <<directory>>/<<file>> && scp <<directory>>/<<file>> node-1:/srv/offsite/'
  - - kubectl get all,configmaps -A -o yaml > <<file>>
    - scp <<file>> cp-1:<<directory>>/ && scp <<file>> node-1:/srv/offsite/
