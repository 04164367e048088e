apiVersion: v1
kind: Namespace
metadata:
  name: old
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: runner
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: reader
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
  name: reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: reader
subjects:
- kind: ServiceAccount
  name: runner
  namespace: default
- kind: ServiceAccount
  name: default
  namespace: default
---
apiVersion: v1
data:
  COLOR: blue
  SIZE: "3"
  app.conf: |
    a = 1
  other: |
    a = 1
kind: ConfigMap
metadata:
  name: settings-d88m76cgdb
---
apiVersion: v1
data:
  password: aHVudGVyMg==
kind: Secret
metadata:
  name: login-cf85kd65mm
type: Opaque
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  ports:
  - port: 80
  selector:
    app: web
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: web
  name: web
spec:
  replicas: 1
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - env:
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: login-cf85kd65mm
        envFrom:
        - configMapRef:
            name: settings-d88m76cgdb
        image: nginx:1.26
        name: nginx
        ports:
        - containerPort: 80
      serviceAccountName: runner
      volumes:
      - configMap:
          name: settings-d88m76cgdb
        name: conf
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
spec:
  rules:
  - http:
      paths:
      - backend:
          service:
            name: web
            port:
              number: 80
        path: /
        pathType: Prefix
