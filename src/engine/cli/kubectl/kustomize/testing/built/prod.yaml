apiVersion: v1
kind: Namespace
metadata:
  annotations:
    owner: me
  labels:
    env: prod
    team: shop
    x: "y"
  name: prod
---
apiVersion: v1
kind: ServiceAccount
metadata:
  annotations:
    owner: me
  labels:
    env: prod
    team: shop
    x: "y"
  name: prod-runner-v2
  namespace: prod
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  annotations:
    owner: me
  labels:
    env: prod
    team: shop
    x: "y"
  name: prod-reader-v2
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    owner: me
  labels:
    env: prod
    team: shop
    x: "y"
  name: prod-reader-v2
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: prod-reader-v2
subjects:
- kind: ServiceAccount
  name: prod-runner-v2
  namespace: prod
- kind: ServiceAccount
  name: default
  namespace: prod
---
apiVersion: v1
data:
  COLOR: red
  SIZE: "3"
  app.conf: |
    a = 1
  other: |
    a = 1
kind: ConfigMap
metadata:
  annotations:
    owner: me
  labels:
    env: prod
    team: shop
    x: "y"
  name: prod-settings-v2-hb8bhtd684
  namespace: prod
---
apiVersion: v1
data:
  password: aHVudGVyMg==
kind: Secret
metadata:
  annotations:
    owner: me
  labels:
    env: prod
    team: shop
    x: "y"
  name: prod-login-v2-cf85kd65mm
  namespace: prod
type: Opaque
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    owner: me
  labels:
    env: prod
    team: shop
    x: "y"
  name: prod-web-v2
  namespace: prod
spec:
  ports:
  - port: 8080
  selector:
    app: web
    env: prod
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    owner: me
  labels:
    app: web
    env: prod
    team: shop
    x: "y"
  name: prod-web-v2
  namespace: prod
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
      env: prod
  template:
    metadata:
      annotations:
        owner: me
      labels:
        app: web
        env: prod
        team: shop
    spec:
      containers:
      - env:
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: prod-login-v2-cf85kd65mm
        envFrom:
        - configMapRef:
            name: prod-settings-v2-hb8bhtd684
        image: nginx:1.27
        name: nginx
        ports:
        - containerPort: 80
        resources:
          limits:
            memory: 64Mi
      serviceAccountName: prod-runner-v2
      terminationGracePeriodSeconds: 5
      volumes:
      - configMap:
          name: prod-settings-v2-hb8bhtd684
        name: conf
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  annotations:
    owner: me
  labels:
    env: prod
    team: shop
    x: "y"
  name: prod-web-v2
  namespace: prod
spec:
  rules:
  - http:
      paths:
      - backend:
          service:
            name: prod-web-v2
            port:
              number: 80
        path: /
        pathType: Prefix
