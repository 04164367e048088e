kind: troubleshoot
level: advanced
topic: control-plane
minutes: 15
world: kubeadm-1
competencies: [cka/architecture/ha, cka/troubleshooting/components]
lesson: etcd-loses-members
starts-after: 25s

vars:
  n: [2, 3]
  node: cp-<<n>>
  peer: https://192.0.2.<<n>>:2380
  peers: cp-1=https://192.0.2.1:2380,cp-2=https://192.0.2.2:2380,cp-3=https://192.0.2.3:2380
  pki: /etc/kubernetes/pki/etcd
  tls: --cacert=<<pki>>/ca.crt --cert=<<pki>>/server.crt --key=<<pki>>/server.key

setup:
  - wait: 8s
  - kubectl create configmap settings --from-literal=mode=live

checks:
  voters:
    expect:
      run: ssh cp-1 etcdctl <<tls>> member list | grep -c ', started, .*false$'
      prints: '3'
  healthy:
    expect: { run: ssh <<node>> etcdctl <<tls>> endpoint health --command-timeout=1s }
  data-kept:
    guard: true
    expect: { object: configmaps/default/settings, unchanged: [metadata.uid, data] }
  tolerates:
    weight: 2
    experiment:
      - power-off: cp-1
      - wait: 5s
    expect:
      # A member that was restored from a snapshot has the data too, but is a cluster of its own.
      - run: |
          echo "members known to <<node>>: $(ssh <<node>> etcdctl <<tls>> member list | grep -c started)"
        prints: ': 3'
      - run: ssh <<node>> etcdctl <<tls>> get /registry/configmaps/default/settings --keys-only
        prints: settings

faults:
  damaged:
    setup:
      - ssh <<node>> 'truncate -s 10 /var/lib/etcd/member/snap/db && crictl stop $(crictl ps -q --name etcd)'
    clue: { run: kubectl -n kube-system logs etcd-<<node>>, prints: failed to open database }
    solutions:
      - - &stop ssh <<node>> 'mv /etc/kubernetes/manifests/etcd.yaml . && sleep 5 && rm -rf /var/lib/etcd/member'
        - &remove |
          TLS='<<tls>>'
          ssh cp-1 etcdctl $TLS member remove $(ssh cp-1 etcdctl $TLS member list | grep <<node>> | cut -d, -f1)
        - &add ssh cp-1 etcdctl <<tls>> member add <<node>> --peer-urls=<<peer>>
        - &start |
          ssh <<node>> "sed -i 's#--initial-cluster=.*#--initial-cluster=<<peers>>#' etcd.yaml && mv etcd.yaml /etc/kubernetes/manifests/"
      - - *remove
        - &add-learner ssh cp-1 etcdctl <<tls>> member add <<node>> --learner --peer-urls=<<peer>>
        - &new-directory |
          ssh <<node>> "sed -i -e 's#--initial-cluster=.*#--initial-cluster=<<peers>>#' -e 's#path: /var/lib/etcd#&-new#' /etc/kubernetes/manifests/etcd.yaml"
        - wait: 15s
        - &promote |
          ssh cp-1 'etcdctl <<tls>> member promote $(etcdctl <<tls>> member list | grep <<node>> | cut -d, -f1)'
    cheats:
      - *remove
      - [*remove, *add-learner, *new-directory]
      - - ssh cp-1 'etcdctl <<tls>> snapshot save now.db && scp now.db <<node>>:/root/'
        - |
          ssh <<node>> etcdutl snapshot restore /root/now.db --data-dir /var/lib/etcd-new --name <<node>> \
            --initial-cluster <<node>>=<<peer>> --initial-advertise-peer-urls <<peer>>
        - *new-directory
  removed:
    setup:
      - *remove
    clue: { run: ssh <<node>> 'crictl logs $(crictl ps -a -q --name etcd | head -1)', prints: permanently removed }
    solutions:
      - [*stop, *add, *start]
      - [*add-learner, *new-directory, { wait: 15s }, *promote]
    cheats:
      - *add
