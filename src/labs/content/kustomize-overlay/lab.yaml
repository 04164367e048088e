kind: build
level: intermediate
topic: configuration
minutes: 12
competencies: [cka/architecture/kustomize, ckad/deployment/kustomize]
lesson: when-changes-arrive
world: nodes-1

vars:
  ns: [production, prod-eu, prod-us]
  app: [web, portal, storefront]
  replicas: { from: 2, to: 4 }
  tag: ['1.28', '1.29']
  memory: [128Mi, 192Mi, 256Mi]

setup:
  - kubectl create namespace <<ns>>
starts-after: 5s

checks:
  deployed:
    expect: &deployed
      object: deployments.apps/<<ns>>/prod-<<app>>
      has:
        spec.replicas: <<replicas>>
        spec.template.spec.containers[0].image: nginx:<<tag>>
        spec.template.spec.containers[0].resources.limits.memory: <<memory>>
      ready: true
  service:
    expect: { object: services/<<ns>>/prod-<<app>>, endpoints: <<replicas>> }
  base-kept:
    guard: true
    expect:
      run: kubectl kustomize ~/app/base
      prints: ['replicas: 1', 'nginx:1.27']
      omits: [prod, memory]
  follows-base:
    weight: 2
    experiment:
      - kubectl -n <<ns>> delete deployments --all
      - |
        printf '\ncommonAnnotations:\n  reviewed: "yes"\n' >> ~/app/base/kustomization.yaml
      - kubectl apply -k ~/app/overlays/prod
    within: 30s
    expect:
      - { object: deployments.apps/<<ns>>/prod-<<app>>, has: { metadata.annotations.reviewed: 'yes' } }
      - *deployed

solutions:
  - - &overlay |
      mkdir -p ~/app/overlays/prod
      cat > ~/app/overlays/prod/kustomization.yaml <<EOF
      resources:
        - ../../base
      namespace: <<ns>>
      namePrefix: prod-
      replicas:
        - { name: <<app>>, count: <<replicas>> }
      images:
        - { name: nginx, newTag: "<<tag>>" }
      patches:
        - target: { kind: Deployment, name: <<app>> }
          patch: |
            - op: add
              path: /spec/template/spec/containers/0/resources
              value: { limits: { memory: <<memory>> } }
      EOF
    - &apply kubectl apply -k ~/app/overlays/prod
  - - |
      mkdir -p ~/app/overlays/prod
      cat > ~/app/overlays/prod/kustomization.yaml <<EOF
      resources: [../../base]
      namespace: <<ns>>
      namePrefix: prod-
      patches: [{ path: patch.yaml }]
      EOF
      cat > ~/app/overlays/prod/patch.yaml <<EOF
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: <<app>> }
      spec:
        replicas: <<replicas>>
        template:
          spec:
            containers: [{ name: web, image: "nginx:<<tag>>", resources: { limits: { memory: <<memory>> } } }]
      EOF
    - *apply
cheats:
  - - *overlay
    - cd ~/app/overlays/prod; cp -r ../../base copy; sed -i 's#../../base#copy#' kustomization.yaml
    - *apply
