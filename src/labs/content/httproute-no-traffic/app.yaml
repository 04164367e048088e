apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=storefront]
          ports: [{ name: http, containerPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { app: <<app>> }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: public, namespace: infra }
spec:
  gatewayClassName: nginx
  listeners:
    - name: http
      protocol: HTTP
      port: 80
      hostname: '*.example.com'
      allowedRoutes: { namespaces: { from: Selector, selector: { matchLabels: { gateway-access: public } } } }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  parentRefs: [{ name: public, namespace: infra, sectionName: <<section>> }]
  hostnames: [<<ns>>.example.com]
  rules: [{ backendRefs: [{ name: <<backend>>, port: 80 }] }]
