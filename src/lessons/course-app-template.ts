/**
 * The app that grows through the course. A comment says when its line appears, together with everything nested in it.
 * On a `kind:` line, it applies to the whole object.
 *
 *     # lesson 5   from the start of that lesson's exercise, as its worked example
 *     # task 5     once that lesson's task is solved
 *     # with 5     the same, but the learner's file does not name the lesson
 *     # until 5    removed by that lesson's task
 */
export const COURSE_APP = `# The app from "Kubernetes in 12 lessons". To run it: kubectl apply -f shop.yaml
# On minikube, "minikube service shop" opens it in a browser. # with 5
# The autoscaler needs metrics-server: minikube addons enable metrics-server # with 11
# apiVersion names the API of each kind, and --- separates objects.
apiVersion: apps/v1
kind: Deployment # task 2
metadata:
  name: shop
spec:
  replicas: 3 # until 11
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
        image: nginx:1.27 # until 10
        image: nginx:1.28 # task 10
        resources: # with 3
          requests:
            cpu: 200m # task 3
        env: # task 6
        - name: DB_HOST
          value: db.default
        readinessProbe: # lesson 7
          httpGet:
            path: /
            port: 80
      tolerations: # with 12
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 60 # task 12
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
kind: HorizontalPodAutoscaler # task 11
metadata:
  name: shop
spec:
  # What to scale.
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop
  minReplicas: 3
  maxReplicas: 10
  # Aim for this CPU usage, in percent of the request.
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: 50
---
apiVersion: apps/v1
kind: Deployment # task 4
metadata:
  name: db
spec:
  replicas: 1
  # Stop the old Pod first, so that two databases never share the data.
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
        readinessProbe: # task 7
          tcpSocket:
            port: 6379
          periodSeconds: 5
        resources: # with 8
          requests:
            memory: 64Mi
          limits:
            memory: 128Mi # task 8
        volumeMounts: # task 9
        - name: data
          mountPath: /data
      volumes: # with 9
      - name: data
        persistentVolumeClaim:
          claimName: db-data
---
apiVersion: v1
kind: Service # task 5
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
`;
