minutes: 3
number: 10
exams: [cka/workloads, ckad/configuration]
after: [first-pod]
asks: [still-the-old-value, is-a-secret-secret]
keywords: ConfigMap Secret env volume subPath base64 CreateContainerConfigError rollout restart config change update ignored
goal:
  - { object: pods/default/shop, has: { status.phase: Running } }
  - { object: pods/default/second, has: { status.phase: Running } }
steps:
  - question: when-does-it-see-it

  - say: two-ways-in
    do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: shop }
          data: { price: "5" }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: shop }
          spec:
            containers:
              - name: shop
                image: nginx:1.27
                env:
                  - name: PRICE
                    valueFrom: { configMapKeyRef: { name: shop, key: price } }
                volumeMounts: [{ name: settings, mountPath: /etc/shop }]
            volumes:
              - name: settings
                configMap: { name: shop }
    until: { object: pods/default/shop, has: { status.phase: Running } }

  - predict: is-it-restarted
    choose:
      - { value: "0", text: runs-on }
      - { value: "1+", text: restarted }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/shop, at: the-file-follows }
    wrong: { "1+": M41 }
    lights: [pods/default/shop]

  - say: seven-is-stored
    chapter: store
    do: { kubectl: "patch configmap shop --patch '{\"data\":{\"price\":\"7\"}}'" }
    until: { object: configmaps/default/shop, has: { data.price: "7" } }

  - say: the-file-follows
    chapter: start
    do: { terminal: "sleep 90; kubectl exec shop -- cat /etc/shop/price" }
    until: { prints: "7" }
    lights: [pods/default/shop]

  - check: and-the-variable
    choose: [5, 7]
    answer: { field: metadata.labels.price, of: pods/default/shop, at: it-says }
    wrong: { "7": only-at-the-start }
    lights: [pods/default/shop]

  - say: it-says
    do: { terminal: "kubectl label pod shop price=$(kubectl exec shop -- printenv PRICE)" }
    until: { object: pods/default/shop, has: { metadata.labels.price: "*" } }
    names: { price: metadata.labels.price }

  - break: take-it-away
    chapter: store
    offer:
      - { text: delete-it, kubectl: "delete configmap shop" }

  - say: it-is-gone
    until: { gone: configmaps/default/shop }
    lights: [pods/default/shop]

  - say: the-new-one-waits
    chapter: start
    do:
      kubectl: apply -f second.yaml
      files:
        second.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: second }
          spec:
            containers:
              - name: shop
                image: nginx:1.27
                env:
                  - name: PRICE
                    valueFrom: { configMapKeyRef: { name: shop, key: price } }
    until: { object: pods/default/second, has: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }

  - say: a-secret-too
    chapter: store
    do: { terminal: "kubectl create secret generic door --from-literal=code=1234 && kubectl get secret door -o jsonpath={.data.code} | base64 -d" }
    until: { prints: "1234" }
    lights: [kubectl]

  - end: start-anew
    chapter: start
    do: { kubectl: "create configmap shop --from-literal=price=7" }
