apiVersion: v1
kind: ConfigMap
metadata: { name: <<app>>, namespace: <<ns>> }
data:
  site.conf: |
    server {
      listen 8080;
      location / {
        <<directive>> text/plain;
        return 200 "<<app>> is up";
      }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      volumes: [{ name: config, configMap: { name: <<app>> } }]
      containers:
        - name: web
          image: nginx:1.27
          env: [{ name: <<variable>>, value: eu-west }]
          command: <<command>>
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 5 }
          volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
