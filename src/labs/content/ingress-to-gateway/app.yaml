apiVersion: apps/v1
kind: Deployment
metadata: { name: web-v1 }
spec:
  selector: { matchLabels: { app: web-v1 } }
  template:
    metadata: { labels: { app: web-v1 } }
    spec:
      containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=version-1]
          ports: [{ name: http, containerPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: web-v1 }
spec:
  selector: { app: web-v1 }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web-v2 }
spec:
  selector: { matchLabels: { app: web-v2 } }
  template:
    metadata: { labels: { app: web-v2 } }
    spec:
      containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=version-2]
          ports: [{ name: http, containerPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: web-v2 }
spec:
  selector: { app: web-v2 }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: api }
spec:
  selector: { matchLabels: { app: api } }
  template:
    metadata: { labels: { app: api } }
    spec:
      containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=api-data]
          ports: [{ name: http, containerPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: api }
spec:
  selector: { app: api }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  ingressClassName: nginx
  rules:
    - host: <<ns>>.example.com
      http:
        paths:
          - { path: <<path>>, pathType: Prefix, backend: { service: { name: api, port: { number: 80 } } } }
          - { path: /, pathType: Prefix, backend: { service: { name: web-v1, port: { number: 80 } } } }
