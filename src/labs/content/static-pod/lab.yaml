kind: build
level: beginner
topic: nodes
minutes: 7
competencies: [cka/architecture/kubeadm]
lesson: static-pods
world: kubeadm-2+single-cp
starts-after: 10s

vars:
  node: [node-1, node-2]
  ns: [edge, infra, tools]
  name: [status-page, node-info, local-cache]
  role: [frontend, helper, local]
  tag: ['1.27', '1.28']
  directory: [/etc/kubelet.d, /etc/kubernetes/static-pods, /srv/kubelet/pods]

setup:
  - wait: 5s
  - kubectl create namespace <<ns>>
  - |
    ssh <<node>> "mkdir -p <<directory>> && sed -i s,/etc/kubernetes/manifests,<<directory>>, /var/lib/kubelet/config.yaml && systemctl restart kubelet"

checks:
  running:
    expect: &running { object: pods/<<ns>>/<<name>>-<<node>>, ready: true, has: { spec.nodeName: <<node>> } }
  spec:
    expect:
      object: pods/<<ns>>/<<name>>-<<node>>
      has: { metadata.labels.role: <<role>>, 'spec.containers[*].image': '*nginx:<<tag>>' }
  recreated:
    weight: 2
    experiment:
      - kubectl -n <<ns>> delete pod <<name>>-<<node>> --force
      - wait: 5s
    within: 90s
    expect: *running

solutions:
  - - ssh <<node>> grep staticPodPath /var/lib/kubelet/config.yaml
    - |
      kubectl -n <<ns>> run <<name>> --image=nginx:<<tag>> --labels=role=<<role>> --dry-run=client -o yaml |
        ssh <<node>> tee <<directory>>/<<name>>.yaml
  - - kubectl -n <<ns>> run <<name>> --image=nginx:<<tag>> --labels=role=<<role>> --dry-run=client -o yaml | ssh <<node>> tee /etc/kubernetes/manifests/pod.yaml
    - ssh <<node>> "sed -i s,<<directory>>,/etc/kubernetes/manifests, /var/lib/kubelet/config.yaml && systemctl restart kubelet"
cheats:
  - |
    kubectl -n <<ns>> run <<name>>-<<node>> --image=nginx:<<tag>> --labels=role=<<role>> --overrides='{"spec":{"nodeName":"<<node>>"}}'
  - kubectl -n <<ns>> run <<name>> --image=nginx:<<tag>> --labels=role=<<role>> --dry-run=client -o yaml | ssh <<node>> tee /etc/kubernetes/manifests/pod.yaml
