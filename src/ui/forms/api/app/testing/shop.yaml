apiVersion: apps/v1
kind: Deployment # lesson 2
metadata:
  name: shop
spec:
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
      - name: nginx
        image: nginx:1.28 # lesson 10
        resources:
          requests:
            cpu: 200m # lesson 3
        env: # lesson 6
        - name: DB_HOST
          value: db
        readinessProbe: # lesson 7
          httpGet:
            path: /
            port: 80
---
apiVersion: v1
kind: Service # lesson 5
metadata:
  name: shop
spec:
  type: NodePort
  selector:
    app: shop
  ports:
  - port: 80
    targetPort: 80
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler # lesson 11
metadata:
  name: shop
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop
  minReplicas: 3
  maxReplicas: 10
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: 50
---
apiVersion: apps/v1
kind: Deployment # lesson 4
metadata:
  name: db
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
      - name: redis
        image: redis:7
        readinessProbe: # lesson 7
          tcpSocket:
            port: 6379
        resources:
          requests:
            memory: 64Mi
          limits:
            memory: 128Mi # lesson 8
        volumeMounts: # lesson 9
        - name: data
          mountPath: /data
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: db-data
---
apiVersion: v1
kind: Service # lesson 5
metadata:
  name: db
spec:
  selector:
    app: db
  ports:
  - port: 6379
    targetPort: 6379
---
apiVersion: v1
kind: PersistentVolumeClaim # lesson 9
metadata:
  name: db-data
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
