apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: app
          image: nginx:1.27
          ports: [{ name: http, containerPort: 80 }]
          env: [{ name: INDEX_SECONDS, value: '40' }]
          command:
            - sh
            - -c
            - |
              echo "Loading the index"
              sleep $INDEX_SECONDS
              echo ok | tee /usr/share/nginx/html/<<live>> > /usr/share/nginx/html/<<ready>>
              exec nginx -g 'daemon off;'
---
apiVersion: v1
kind: Service
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { app: <<app>> }
  ports: [{ port: 80 }]
