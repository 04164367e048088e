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
    lights: ["pods/default/idle-*"]

  - end: no-room
    do:
      kubectl: apply -f more.yaml
      files:
        more.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: more }
          spec:
            containers:
              - { name: more, image: nginx:1.27, resources: { requests: { cpu: "2" } } }
    until: { object: pods/default/more, has: { status.conditions.0.reason: Unschedulable } }
    lights: [pods/default/more]
