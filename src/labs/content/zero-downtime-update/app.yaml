apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  replicas: 2
  strategy: { type: Recreate }
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          command: [sh, -c, 'echo "Warming the cache"; sleep 4; exec nginx -g "daemon off;"']
          ports: [{ containerPort: 80 }]
---
apiVersion: v1
kind: Service
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  type: NodePort
  selector: { app: <<app>> }
  ports: [{ port: 80, nodePort: 30080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailer
  namespace: <<ns>>
  annotations: { kubernetes.io/change-cause: first version }
spec:
  selector: { matchLabels: { app: mailer } }
  template:
    metadata: { labels: { app: mailer } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: mailer
          image: busybox:1.37
          command: [sleep, infinity]
          env: [{ name: BUILD, value: '402' }]
