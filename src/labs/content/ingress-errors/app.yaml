apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=storefront]
          ports: [{ name: http, containerPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: <<api>> }
spec:
  selector: { matchLabels: { app: <<api>> } }
  template:
    metadata: { labels: { app: <<api>> } }
    spec:
      containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=api-data]
          ports: [{ name: http, containerPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: <<api>> }
spec:
  selector: { app: <<api>> }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  ingressClassName: <<class>>
  rules:
    - host: <<ns>>.example.com
      http:
        paths:
          - { path: /api, pathType: <<path-type>>, backend: { service: { name: <<backend>>, port: { number: 80 } } } }
          - { path: /shop, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }
