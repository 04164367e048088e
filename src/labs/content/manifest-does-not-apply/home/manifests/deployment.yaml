apiVersion: <<deployment-api>>
kind: Deployment
metadata:
  name: <<app>>
spec:
  replicas: 2
  <<selector>>
  template:
    metadata:
      labels:
        app: <<app>>
    spec:
      containers:
        - name: web
          image: nginx:1.27
