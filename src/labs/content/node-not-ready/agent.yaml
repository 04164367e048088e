apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: <<app>>
spec:
  selector:
    matchLabels: { app: <<app>> }
  template:
    metadata:
      labels: { app: <<app>> }
    spec:
      containers:
        - name: agent
          image: busybox:1.36
          command: [sh, -c, 'echo agent started; sleep infinity']
