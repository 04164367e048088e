minutes: 3
number: 10
topic: workloads
exams: [cka/workloads, ckad/configuration]
after: [first-pod]
asks: [still-the-old-value, is-a-secret-secret]
keywords: ConfigMap Secret env volume subPath base64 CreateContainerConfigError rollout restart config change update ignored
terms: [term-configmap, term-volume, term-env, term-secret]
commands:
  - kubectl get configmap NAME -o yaml
  - kubectl exec POD -- printenv
  - kubectl rollout restart deployment/NAME
docs: https://kubernetes.io/docs/concepts/configuration/configmap/
renamed:
  copy: { now: shop-2, was: second }
  secret: { now: payment-pin, was: door }
goal:
  - { object: pods/default/shop, has: { status.phase: Running } }
  - { object: "pods/default/{copy}", has: { status.phase: Running } }
setup:
  - do:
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
    wait: 20s
steps:
  - question: when-does-it-see-it
    replaces: [two-ways-in]
    subjects: ["config:pods/default/shop", "if:configmaps/default/*=price: 7"]

  - predict: is-it-restarted
    choose:
      - { value: "0", text: runs-on }
      - { value: "1+", text: restarted }
    answer: { field: status.containerStatuses.0.restartCount, of: pods/default/shop, at: seven-is-stored }
    wrong: { "1+": M41 }
    subjects: ["config:pods/default/shop", "if:configmaps/default/*=price: 7"]

  - say: seven-is-stored
    chapter: store
    do: { kubectl: "patch configmap shop --patch '{\"data\":{\"price\":\"7\"}}'" }
    until: { object: configmaps/default/shop, has: { data.price: "7" } }
    wait: 15s
    subjects: ["config:pods/default/shop", "hide:variable"]

  - say: the-file-follows
    chapter: start
    do: { terminal: "sleep 90; kubectl exec shop -- cat /etc/shop/price" }
    until: { prints: "7" }
    subjects: ["config:pods/default/shop", "hide:variable"]

  - check: variable-later
    numbered: no
    choose: [5, 7]
    answer: { field: metadata.labels.price, of: pods/default/shop, at: it-says }
    wrong: { "7": only-at-the-start }
    subjects: ["config:pods/default/shop", "hide:variable"]

  - say: it-says
    replaces: [and-the-variable]
    do: { terminal: "kubectl label pod shop price=$(kubectl exec shop -- printenv PRICE)" }
    until: { object: pods/default/shop, has: { metadata.labels.price: "*" } }
    names: { price: metadata.labels.price }
    subjects: ["config:pods/default/shop"]

  - break: take-it-away
    chapter: store
    offer:
      - { text: delete-it, kubectl: "delete configmap shop" }
    subjects: ["config:pods/default/shop", "if:configmaps/default/*=deleted"]

  - say: it-is-gone
    until: { gone: configmaps/default/shop }
    subjects: ["config:pods/default/shop"]

  - say: the-new-one-waits
    chapter: start
    do:
      kubectl: apply -f second.yaml
      files:
        second.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: {copy} }
          spec:
            containers:
              - name: shop
                image: nginx:1.27
                env:
                  - name: PRICE
                    valueFrom: { configMapKeyRef: { name: shop, key: price } }
    until: { object: "pods/default/{copy}", has: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }
    subjects: ["config:pods/default/shop", "pods/default/{copy}"]

  - say: a-secret-too
    chapter: store
    do: { terminal: "kubectl create secret generic {secret} --from-literal=code=1234 && kubectl get secret {secret} -o jsonpath={.data.code} | base64 -d" }
    until: { prints: "1234" }
    subjects: ["config:pods/default/shop", "secrets/default/{secret}"]

  - say: config-is-back
    numbered: no
    chapter: start
    do: { kubectl: "create configmap shop --from-literal=price=7" }
    until: { object: "pods/default/{copy}", has: { status.phase: Running } }
    subjects: ["config:pods/default/shop", "pods/default/{copy}"]
  - end: start-anew
    subjects: ["recall:it-says"]
