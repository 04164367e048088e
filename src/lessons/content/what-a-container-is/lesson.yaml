minutes: 4
number: 36
topic: nodes
exams: [cka/architecture]
after: [first-pod]
asks: [what-is-pause, a-small-machine]
keywords: OCI runc shim pause namespaces cgroup image layers process PID
terms: [term-namespaces, term-cgroups, term-pause, term-bundle]
commands:
  - kubectl exec web -- uname -r
  - kubectl exec web -- ls -l /proc/1/ns
  - sudo crictl pods
  - sudo lsns -t net
docs: https://kubernetes.io/docs/concepts/containers/
world: standard+runtimes
goal:
  - { object: pods/default/web, has: { status.phase: Running, status.containerStatuses.0.ready: true } }
steps:
  - question: what-is-it
    subjects: [nodes/node-3, containerd/node-3]

  - say: for-node-3
    do:
      kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: web }
          spec:
            nodeName: node-3
            containers: [{ name: web, image: "nginx:1.27" }]
    until: { object: pods/default/web }
    show: { yaml: pods/default/web, mark: [spec.nodeName, spec.containers.0.image] }

  - say: pause-first
    chapter: start
    until: { message: "runc create", from: shim/node-3 }
    xray: { part: kubelet, view: timeline, about: pods/default/web }
    subjects: [sandbox]

  - say: unpacked
    until: { state: Present, chart: image }
    xray: { part: kubelet, view: timeline, about: pods/default/web }
    subjects: [image, pull]

  - say: a-folder
    until: { message: "runc create", from: shim/node-3 }
    xray: { part: runtimes, view: bundle, about: pods/default/web }
    subjects: ["bundle:web"]

  - say: a-process
    until: { message: "runc start", from: shim/node-3 }
    xray: { part: runtimes }
    subjects: [shim/node-3, runc/node-3]

  - say: it-listens
    until: { object: pods/default/web, has: { status.phase: Running } }
    names: { ip: status.podIP }
    xray: { part: kubelet, view: network, about: pods/default/web }
    subjects: ["container:web", pod-ip]

  - check: how-many-kernels
    choose: [0, 1, 2]
    answer: { receivers: { message: listen, from: "process/node-3/*" }, since: for-node-3 }
    wrong: { "0": none-of-its-own, "2": not-a-machine }
    xray: { part: kubelet, view: network, about: pods/default/web }
    subjects: [pause, "container:web"]

  - say: one-kernel
    numbered: no
    xray: { part: runtimes, view: bundle, about: pods/default/web }
    subjects: [kernel, processes]

  - predict: without-pause
    choose:
      - { value: "0", text: runs-on }
      - { value: "1", text: starts-anew }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/web, at: another-address }
    wrong: { "0": not-without-namespaces }
    xray: { part: kubelet, view: network, about: pods/default/web }
    subjects: [pause, "container:web"]

  - break: end-the-pause
    offer:
      - { text: end-it, crash: process/node-3/default/web/pause }
    xray: { part: kubelet, view: network, about: pods/default/web }
    subjects: [pause]

  - say: sandbox-lost
    until: { message: StopContainer, from: kubelet/node-3 }
    xray: { part: kubelet, view: timeline, about: pods/default/web }
    subjects: [pause, "container:web"]

  - say: another-address
    until: { object: pods/default/web, has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true } }
    names: { new: status.podIP }
    xray: { part: kubelet, view: network, about: pods/default/web }
    subjects: [pod-ip, restarts]

  - end: only-a-process
