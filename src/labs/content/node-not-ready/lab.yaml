kind: troubleshoot
level: beginner
topic: nodes
minutes: 6
competencies: [cka/troubleshooting/nodes]
lesson: node-unplugged
world: kubeadm-2+single-cp
starts-after: 70s

vars:
  node: [node-1, node-2]
  app: [log-agent, metrics-agent, backup-agent]

setup:
  - wait: 5s
  - { run: kubectl apply -f agent.yaml, takes: 10s }

checks:
  node-ready:
    expect: { object: nodes/<<node>>, ready: true }
  agent-ready:
    expect: { object: pods/default/<<app>>-*, where: { spec.nodeName: <<node>> }, ready: true }
  node-kept:
    guard: true
    expect: { object: nodes/<<node>>, unchanged: [metadata.uid] }
  reboot:
    weight: 2
    experiment:
      - power-off: <<node>>
      - wait: 2s
      - heal: <<node>>
      - |
        kubectl run after-reboot --image=registry.k8s.io/pause:3.10 --overrides='{"spec":{"nodeName":"<<node>>"}}'
    within: 40s
    expect: { object: pods/default/after-reboot, ready: true }

faults:
  kubelet-disabled:
    setup: ['ssh <<node>> "systemctl disable kubelet && reboot"']
    clue: { run: ssh <<node>> systemctl status kubelet, prints: 'kubelet.service; disabled' }
    solutions:
      - ssh <<node>> systemctl enable --now kubelet
      - ssh <<node>> "systemctl enable kubelet && reboot"
    cheats:
      - ssh <<node>> systemctl start kubelet
  runtime-disabled:
    setup: ['ssh <<node>> "systemctl disable containerd && reboot"']
    clue: { run: ssh <<node>> journalctl -u kubelet -n 10, prints: validate CRI v1 runtime API }
    solutions:
      - ssh <<node>> systemctl enable --now containerd
      - ssh <<node>> "systemctl enable containerd && reboot"
    cheats:
      - ssh <<node>> systemctl start containerd
      - ssh <<node>> systemctl restart kubelet
  kubelet-masked:
    setup: ['ssh <<node>> "systemctl disable kubelet && systemctl mask kubelet && reboot"']
    clue: { run: ssh <<node>> systemctl status kubelet, prints: is masked }
    solutions:
      - - ssh <<node>> systemctl unmask kubelet
        - ssh <<node>> systemctl enable --now kubelet
      - ssh <<node>> "rm /etc/systemd/system/kubelet.service && systemctl enable kubelet && reboot"
    cheats:
      - ssh <<node>> "systemctl unmask kubelet && systemctl start kubelet"
