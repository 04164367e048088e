apiVersion: apps/v1
kind: Deployment
metadata: { name: cart, namespace: <<ns>> }
spec:
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec:
      containers:
        - name: app
          image: kubeorrery/shop:1.0
          args: [cart]
          env:
            - { name: PAYMENT_URL, value: 'http://payment.<<other>>' }
          ports: [{ name: http, containerPort: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: cart, namespace: <<ns>> }
spec:
  selector: { app: cart }
  ports: [{ name: http, port: 80, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: payment, namespace: <<other>> }
spec:
  selector: { matchLabels: { app: payment } }
  template:
    metadata: { labels: { app: payment } }
    spec:
      containers:
        - name: app
          image: kubeorrery/shop:1.0
          args: [payment]
          ports: [{ name: http, containerPort: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: payment, namespace: <<other>> }
spec:
  selector: { app: payment }
  ports: [{ name: http, port: 80, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ledger, namespace: <<ns>> }
spec:
  selector: { matchLabels: { app: ledger } }
  template:
    metadata: { labels: { app: ledger } }
    spec:
      containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=ledger]
          ports: [{ name: http, containerPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: ledger, namespace: <<ns>> }
spec:
  selector: { app: ledger }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: cart, namespace: <<ns>> }
spec:
  podSelector: { matchLabels: { app: cart } }
  policyTypes: [Egress]
  egress:
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: <<other>> } } }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: public, namespace: infra }
spec:
  gatewayClassName: nginx
  listeners: [{ name: http, protocol: HTTP, port: 80 }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: cart, namespace: infra }
spec:
  parentRefs: [{ name: public }]
  rules: [{ backendRefs: [{ name: cart, namespace: <<ns>>, port: 80 }] }]
