apiVersion: apps/v1
kind: DaemonSet
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      nodeSelector: { monitored: 'true' }
      containers:
        - { name: agent, image: nginx:1.27, ports: [{ containerPort: 80, hostPort: 9100 }] }
