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
setup:
  - do:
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
steps:
  - question: what-is-it
    replaces: [for-node-3]
    subjects: ["processes:pods/default/web", "hide:kernel"]

  - say: pause-first
    chapter: start
    until: { state: Ready, chart: sandbox, about: "default/web" }
    subjects: ["processes:pods/default/web", "hide:kernel"]

  - say: a-folder
    replaces: [unpacked]
    until: { message: "runc create", from: shim/node-3 }
    subjects: ["processes:pods/default/web", "hide:kernel"]

  - say: a-process
    replaces: [it-listens]
    until: { object: pods/default/web, has: { status.phase: Running } }
    names: { ip: status.podIP }
    subjects: ["processes:pods/default/web", "hide:kernel"]

  - check: how-many-kernels
    choose: [0, 1, 2]
    answer: { receivers: { message: listen, from: "process/node-3/*" }, since: what-is-it }
    wrong: { "0": none-of-its-own, "2": not-a-machine }
    subjects: ["processes:pods/default/web", "hide:kernel"]

  - say: one-kernel
    numbered: no
    subjects: ["processes:pods/default/web", "with:isolation"]

  - predict: without-pause
    choose:
      - { value: "0", text: runs-on }
      - { value: "1", text: starts-anew }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/web, at: another-address }
    wrong: { "0": not-without-namespaces }
    subjects: ["processes:pods/default/web", "with:pause", "if:pause=kill -9"]

  - break: end-the-pause
    offer:
      - { text: end-it, crash: process/node-3/default/web/pause }
    subjects: ["processes:pods/default/web", "with:pause", "if:pause=kill -9"]

  - say: sandbox-lost
    until: { state: Exited, chart: container, about: "default/web/web" }
    subjects: ["processes:pods/default/web"]

  - say: another-address
    until: { object: pods/default/web, has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true } }
    names: { new: status.podIP }
    subjects: ["processes:pods/default/web"]

  - end: only-a-process
    subjects: ["recall:one-kernel"]
