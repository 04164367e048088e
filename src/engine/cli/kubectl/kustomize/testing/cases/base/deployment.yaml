apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: {app: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: runner
      containers:
      - name: nginx
        image: nginx:1.26
        envFrom:
        - configMapRef: {name: settings}
        env:
        - name: PASSWORD
          valueFrom: {secretKeyRef: {name: login, key: password}}
        ports: [{containerPort: 80}]
      volumes:
      - name: conf
        configMap: {name: settings}
