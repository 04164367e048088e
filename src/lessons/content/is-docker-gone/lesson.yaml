minutes: 4
number: 35
exams: [cka/architecture]
after: [first-pod]
asks: [do-my-images-run, restart-of-docker]
keywords: dockershim CRI containerd CRI-O cri-dockerd runtime live-restore
world: standard+runtimes
goal:
  - { object: "pods/default/web-*", has: { status.phase: Running }, count: 4 }
steps:
  - question: is-docker-gone

  - say: one-on-each
    do:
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
    lights: [kubectl]

  - say: same-call
    chapter: start
    until: { message: RunPodSandbox, from: kubelet/node-1 }
    lights: [kubelet/node-1, kubelet/node-2, kubelet/node-3, kubelet/node-4]

  - say: translated
    until: { message: POST, from: dockershim/node-1, to: dockerd/node-1 }
    lights: [dockershim/node-1, cri-dockerd/node-2]

  - say: all-end-in-runc
    until: { object: "pods/default/web-*", has: { status.phase: Running }, count: 4 }
    names: { image: status.containerStatuses.0.imageID }
    lights: [runc/node-1, runc/node-2, runc/node-3, runc/node-4]

  - check: built-with-docker
    choose: [2, 4]
    answer: { count: "pods/default/web-*", has: { status.containerStatuses.0.imageID: "{image}" } }
    wrong: { "2": M21 }

  - predict: who-lives-on
    choose: [0, 2, 4]
    answer: { count: "pods/default/web-*", has: { status.containerStatuses.0.restartCount: "0" }, at: two-ended }
    wrong: { "4": not-by-docker, "0": not-all-on-docker }

  - break: restart-dockerd
    offer:
      - { text: restart-it, restart: [dockerd/node-1, dockerd/node-2] }

  - say: two-ended
    until: { object: "pods/default/web-*", has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true }, count: 2 }
    lights: [dockerd/node-1, dockerd/node-2]

  - end: only-one-way-is-gone
