apiVersion: <<ingress-api>>
kind: Ingress
metadata:
  name: <<app>>
spec:
  rules:
    - host: <<app>>.example.com
      http:
        paths:
          - path: /
            <<path-type>>
            backend: <<backend>>
