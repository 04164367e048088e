kind: troubleshoot
level: intermediate
topic: nodes
minutes: 10
competencies: [cka/troubleshooting/nodes]
lesson: node-unplugged
world: kubeadm-2+single-cp
starts-after: 70s

vars:
  node: [node-1, node-2]
  app: [log-agent, metrics-agent, backup-agent]
  bin: [/usr/local/bin, /opt/bin, /usr/sbin]
  ca: [ca.pem, client-ca.crt, kubelet-ca.crt]
  flag: [--container-runtime=remote, --network-plugin=cni]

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
  logs:
    expect:
      run: kubectl logs $(kubectl get pods -l app=<<app>> --field-selector spec.nodeName=<<node>> -o name)
      prints: agent started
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

cheats:
  - ssh <<node>> reboot

faults:
  binary:
    setup:
      - |
        ssh <<node>> "sed -i s,/usr/bin/kubelet,<<bin>>/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
          systemctl daemon-reload && systemctl restart kubelet"
    clue: { run: ssh <<node>> systemctl status kubelet, prints: 203/EXEC }
    solutions:
      - - ssh <<node>> sed -i s,<<bin>>/kubelet,/usr/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
        - ssh <<node>> "systemctl daemon-reload && systemctl restart kubelet"
      - ssh <<node>> "mkdir -p <<bin>> && ln -s /usr/bin/kubelet <<bin>>/kubelet"
    cheats:
      - ssh <<node>> "sed -i s,<<bin>>/kubelet,/usr/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf; systemctl restart kubelet"
  client-ca:
    setup: ['ssh <<node>> "sed -i s/ca.crt/<<ca>>/ /var/lib/kubelet/config.yaml && systemctl restart kubelet"']
    clue: { run: ssh <<node>> journalctl -u kubelet -n 10, prints: unable to load client CA file }
    solutions:
      - - ssh <<node>> sed -i s/<<ca>>/ca.crt/ /var/lib/kubelet/config.yaml
        - ssh <<node>> systemctl restart kubelet
      - ssh <<node>> cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/<<ca>>
    cheats:
      - ssh <<node>> "sed -i /clientCAFile/d /var/lib/kubelet/config.yaml && systemctl restart kubelet"
  flag:
    setup: ['ssh <<node>> "echo KUBELET_EXTRA_ARGS=<<flag>> > /etc/default/kubelet && systemctl restart kubelet"']
    clue: { run: ssh <<node>> journalctl -u kubelet -n 10, prints: unknown flag }
    solutions:
      - - ssh <<node>> "echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet"
        - ssh <<node>> systemctl restart kubelet
      - ssh <<node>> rm /etc/default/kubelet
  yaml:
    setup:
      - |
        ssh <<node>> "sed -i 's/^kind:/ maxPods: 150\nkind:/' /var/lib/kubelet/config.yaml && systemctl restart kubelet"
    clue: { run: ssh <<node>> journalctl -u kubelet -n 10, prints: failed to decode }
    solutions:
      - - |
          ssh <<node>> "sed -i 's/^ maxPods/maxPods/' /var/lib/kubelet/config.yaml"
        - ssh <<node>> systemctl restart kubelet
      - ssh cp-1 cat /var/lib/kubelet/config.yaml | ssh <<node>> tee /var/lib/kubelet/config.yaml
    cheats:
      - ssh <<node>> "sed -i /KUBELET_CONFIG_ARGS=/d /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf && systemctl daemon-reload"
