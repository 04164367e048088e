minutes: 4
number: 35
topic: nodes
exams: [cka/architecture]
after: [first-pod]
asks: [do-my-images-run, restart-of-docker]
keywords: dockershim CRI containerd CRI-O cri-dockerd runtime live-restore
terms: [term-cri, term-dockershim, term-oci-image, term-oci-runtime]
commands:
  - kubectl get nodes -o wide
  - sudo crictl version
  - sudo crictl ps
docs: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
world: standard+runtimes
goal:
  - { object: "pods/default/web-*", has: { status.phase: Running }, count: 4 }
setup:
  - do:
      kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: DaemonSet
          metadata: { name: web }
          spec:
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                containers: [{ name: web, image: "nginx:1.27" }]
    until: { object: "pods/default/web-*", has: { spec.nodeName: "*" }, count: 4 }
steps:
  - question: is-docker-gone
    replaces: [one-on-each]
    subjects: ["runtimes:nodes", "reached:docker", "with:removal", "hide:cri-dockerd", "cri-dockerd/node-2"]

  - say: same-call
    chapter: start
    until: { message: "runc create", from: shim/node-1 }
    subjects: ["runtimes:nodes", "reached:kubelet", "kubelet/node-1", "kubelet/node-2", "kubelet/node-3", "kubelet/node-4"]

  - say: translated
    until: { message: POST, from: dockershim/node-1, to: dockerd/node-1 }
    subjects: ["runtimes:nodes", "reached:docker", "dockershim/node-1", "cri-dockerd/node-2"]

  - say: native-cri
    numbered: no
    subjects: ["runtimes:nodes", "reached:runtime", "containerd/node-3", "cri-o/node-4"]

  - check: built-with-docker
    number: 6
    choose: [2, 4]
    answer: { count: "pods/default/web-*", has: { status.phase: Running }, at: all-end-in-runc }
    wrong: { "2": M21 }
    subjects: ["runtimes:nodes", "reached:runtime", "if:pods/default/web-*=docker build"]

  - say: all-end-in-runc
    until: { object: "pods/default/web-*", has: { status.phase: Running }, count: 4 }
    subjects: ["runtimes:nodes", runc/node-1, runc/node-2, runc/node-3, runc/node-4]

  - predict: who-lives-on
    choose: [0, 2, 4]
    answer: { count: "pods/default/web-*", has: { status.containerStatuses.0.restartCount: "0" }, at: two-ended }
    wrong: { "4": not-by-docker, "0": not-all-on-docker }
    subjects: ["runtimes:nodes", dockerd/node-1, dockerd/node-2, "with:restart"]

  - break: restart-dockerd
    offer:
      - { text: restart-it, restart: [dockerd/node-1, dockerd/node-2] }
    subjects: ["runtimes:nodes", "dockerd/node-1", "dockerd/node-2", "with:restart"]

  - say: two-ended
    until: { object: "pods/default/web-*", has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true }, count: 2 }
    subjects: ["runtimes:nodes"]

  - end: only-one-way-is-gone
    subjects: ["runtimes:nodes", "with:removal", cri-dockerd/node-2, containerd/node-3, cri-o/node-4]
