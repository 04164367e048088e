steps:
  - say: they-sleep
    do:
      kubectl: apply -f idle.yaml
      files:
        idle.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: idle }
          spec:
            replicas: 3
            selector: { matchLabels: { app: idle } }
            template:
              metadata: { labels: { app: idle } }
              spec:
                containers:
                  - name: idle
                    image: busybox:1.36
                    command: [sleep, infinity]
                    resources: { requests: { cpu: "3" } }
    until: { object: deployments.apps/default/idle, has: { status.readyReplicas: 3 } }
    show:
      - { table: "pods/default/idle-*", wide: yes }
      - { yaml: "pods/default/idle-*", mark: [spec.containers.0.resources.requests.cpu] }

  - end: no-room
    do:
      kubectl: apply -f web.yaml
      files:
        web.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: web }
          spec:
            containers:
              - { name: web, image: nginx:1.27, resources: { requests: { cpu: "2" } } }
    until: { object: pods/default/web, has: { status.conditions.0.reason: Unschedulable } }
    show: { yaml: pods/default/web, mark: [spec.containers.0.resources.requests.cpu, status.conditions.0.reason] }
