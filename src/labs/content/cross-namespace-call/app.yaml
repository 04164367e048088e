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
            - { name: PAYMENT_URL, value: 'http://<<host>>' }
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
apiVersion: v1
kind: Pod
metadata: { name: client, namespace: <<ns>> }
spec:
  containers:
    - { name: curl, image: curlimages/curl:8.10.1, command: [sleep, infinity] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: payment, namespace: <<other>> }
spec:
  podSelector: { matchLabels: { app: payment } }
  ingress:
    - from:
        - podSelector: { matchLabels: { app: cart } }
          namespaceSelector: <<namespaces>>
