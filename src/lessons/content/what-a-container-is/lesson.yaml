minutes: 4
number: 36
exams: [cka/architecture]
after: [first-pod]
asks: [what-is-pause, a-small-machine]
keywords: OCI runc shim pause namespaces cgroup image layers process PID
world: standard+runtimes
goal:
  - { object: pods/default/web, has: { status.phase: Running, status.containerStatuses.0.ready: true } }
steps:
  - question: what-is-it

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
    lights: [kubectl]

  - say: pause-first
    chapter: start
    until: { message: "runc create", from: shim/node-3 }
    lights: [runc/node-3]

  - say: unpacked
    until: { state: Present, chart: image }
    lights: [containerd/node-3]

  - say: a-folder
    until: { message: "runc create", from: shim/node-3 }
    lights: [shim/node-3, runc/node-3]

  - say: a-process
    until: { message: "runc start", from: shim/node-3 }
    lights: [runc/node-3]

  - say: it-listens
    until: { object: pods/default/web, has: { status.phase: Running } }
    names: { ip: status.podIP }
    lights: [kernel/node-3]

  - check: how-many-kernels
    choose: [0, 1, 2]
    answer: { receivers: { message: listen, from: "process/node-3/*" }, since: for-node-3 }
    wrong: { "0": none-of-its-own, "2": not-a-machine }

  - predict: without-pause
    choose:
      - { value: "0", text: runs-on }
      - { value: "1", text: starts-anew }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/web, at: another-address }
    wrong: { "0": not-without-namespaces }

  - break: end-the-pause
    offer:
      - { text: end-it, crash: process/node-3/default/web/pause }

  - say: sandbox-lost
    until: { message: StopContainer, from: kubelet/node-3 }
    lights: [kubelet/node-3]

  - say: another-address
    until: { object: pods/default/web, has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true } }
    names: { new: status.podIP }

  - end: only-a-process
