minutes: 6
number: 18e
topic: extending
exams: [cka/architecture]
after: [custom-resources, how-everyone-knows]
asks: [how-to-write-one, what-if-it-crashes]
keywords: controller operator reconcile informer work queue level-triggered controller-runtime Kubebuilder 控制器 调谐 工作队列
terms: [term-informer, term-work-queue, term-reconcile, term-controller-runtime]
commands:
  - kubebuilder init --domain example.com --repo example.com/websites
  - kubebuilder create api --group web --version v1 --kind Website
  - make install run
docs: https://book.kubebuilder.io/quick-start.html
goal:
  - { object: deployments.apps/default/blog, has: { status.readyReplicas: 3 } }
setup:
  - do:
      terminal: kubectl apply -f crd.yaml && orrery load sites.js
      files:
        crd.yaml: |
          apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          metadata:
            name: websites.example.com
          spec:
            group: example.com
            scope: Namespaced
            names: { kind: Website, plural: websites }
            versions:
              - name: v1
                served: true
                storage: true
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      spec:
                        type: object
                        properties:
                          replicas: { type: integer, minimum: 0 }
        sites.js: |
          export function reconcile({ namespace, name }, api) {
            const site = api.get('Website', namespace, name)
            if (!site) return

            const deploy = api.get('Deployment', namespace, name)
            if (!deploy) {
              api.create(deploymentFor(site, api))
            } else if (deploy.spec.replicas !== site.spec.replicas) {
              deploy.spec.replicas = site.spec.replicas
              api.update(deploy)
            }
          }

          export const reconciles = 'Website'
          export const owns = ['Deployment']

          function deploymentFor(site, api) {
            const { namespace, name } = site.metadata
            const ownerReferences = [api.ownerReference(site)]
            const labels = { app: name }
            const containers = [{ name: 'web', image: 'nginx:1.27' }]
            return {
              kind: 'Deployment',
              metadata: { namespace, name, ownerReferences },
              spec: {
                replicas: site.spec.replicas,
                selector: { matchLabels: labels },
                template: { metadata: { labels }, spec: { containers } },
              },
            }
          }

          export const rules = [
            {
              apiGroups: ['example.com'],
              resources: ['websites'],
              verbs: ['list', 'watch'],
            },
            {
              apiGroups: ['apps'],
              resources: ['deployments'],
              verbs: ['list', 'watch', 'create', 'update'],
            },
          ]
    until: { prints: "is running for Website" }
    names: { node: { field: spec.nodeName, of: pods/orrery-extensions/sites } }
steps:
  - question: how-little-code
    replaces: [loaded]
    subjects: ["controller:sites"]

  - say: queued
    chapter: control
    do:
      kubectl: apply -f blog.yaml
      files:
        blog.yaml: |
          apiVersion: example.com/v1
          kind: Website
          metadata:
            name: blog
          spec:
            replicas: 2
    until: { message: POST, from: "process/*/orrery-extensions/*" }
    subjects: ["controller:sites", "reached:queue"]

  - say: creates
    replaces: [reads]
    until: { object: deployments.apps/default/blog }
    subjects: ["controller:sites", "reached:worker"]

  - predict: does-it-return
    replaces: [running]
    until: { object: deployments.apps/default/blog, has: { status.readyReplicas: 2 } }
    wait: 1s
    choose:
      - { value: "0", text: stays-deleted }
      - { value: "1", text: is-created-again }
    answer: { count: deployments.apps/default/blog, at: crash-it }
    wrong: { "0": owner-is-queued }
    subjects: ["controller:sites", "if:record:deployments.apps/default/blog=deleted"]

  - say: owner-queued
    do: { kubectl: delete deployment blog }
    until: { message: POST, from: "process/*/orrery-extensions/*" }
    subjects: ["controller:sites", "reached:queue"]

  - say: same-code
    until: { object: deployments.apps/default/blog }
    subjects: ["controller:sites", "reached:worker"]

  - break: crash-it
    replaces: [running-again]
    until: { object: deployments.apps/default/blog, has: { status.readyReplicas: 2 } }
    wait: 1s
    offer:
      - { text: crash-button, crash: "process/{node}/orrery-extensions/sites/controller" }
    subjects: ["controller:sites"]

  - say: crashed
    subjects: ["controller:sites"]

  - check: how-many-replicas
    replaces: [missed]
    do: { kubectl: "patch website blog --type=merge -p '{\"spec\":{\"replicas\":3}}'" }
    until: { prints: patched }
    choose: [2, 3]
    answer: { field: spec.replicas, of: deployments.apps/default/blog, at: in-go }
    wrong: { "2": level-triggered }
    subjects: ["controller:sites"]

  - say: restarted
    until: { message: PUT, from: "process/*/orrery-extensions/*" }
    subjects: ["controller:sites", "reached:queue"]

  - say: updates
    until: { object: deployments.apps/default/blog, has: { spec.replicas: 3 } }
    subjects: ["controller:sites", "reached:worker", "with:line=8", "with:line=9"]

  - end: in-go
    replaces: [scaled]
    until: { object: deployments.apps/default/blog, has: { status.readyReplicas: 3 } }
    wait: 1s
    subjects: ["controller:sites"]
