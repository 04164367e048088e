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
steps:
  - question: how-little-code

  - say: loaded
    do:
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
    show: { code: sites.js, mark: [function reconcile] }
    subjects: ["process/*/orrery-extensions/sites/*"]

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
    xray: { part: js-controller, about: watch queue }
    subjects: [informer-cache, work-queue]

  - say: reads
    xray: { part: js-controller, about: take read }
    subjects: [worker, informer-cache]

  - say: creates
    xray: { part: js-controller, about: request }
    subjects: [worker, kube-apiserver]

  - say: running
    until: { object: deployments.apps/default/blog, has: { status.readyReplicas: 2 } }
    subjects: ["pods/default/blog-*"]

  - predict: does-it-return
    choose:
      - { value: "0", text: stays-deleted }
      - { value: "1", text: is-created-again }
    answer: { count: deployments.apps/default/blog, at: running-again }
    wrong: { "0": owner-is-queued }
    subjects: [deployments.apps/default/blog, websites.example.com/default/blog]

  - say: owner-queued
    do: { kubectl: delete deployment blog }
    until: { message: POST, from: "process/*/orrery-extensions/*" }
    xray: { part: js-controller, about: watch queue }
    subjects: [informer-cache, work-queue]

  - say: same-code
    xray: { part: js-controller, about: take request }
    subjects: [worker, informer-cache, kube-apiserver]

  - say: running-again
    until: { object: deployments.apps/default/blog, has: { status.readyReplicas: 2 } }
    subjects: ["pods/default/blog-*"]

  - break: crash-it
    offer:
      - { text: crash-button, crash: "process/{node}/orrery-extensions/sites/controller" }
    subjects: ["process/*/orrery-extensions/sites/*"]

  - say: crashed
    xray: { part: js-controller, about: stop }
    subjects: [informer-cache, work-queue]

  - say: missed
    do: { kubectl: "patch website blog --type=merge -p '{\"spec\":{\"replicas\":3}}'" }
    until: { prints: patched }
    subjects: [websites.example.com/default/blog, "field:spec.replicas", "process/{node}/orrery-extensions/sites/controller"]

  - check: how-many-replicas
    choose: [2, 3]
    answer: { field: spec.replicas, of: deployments.apps/default/blog, at: scaled }
    wrong: { "2": level-triggered }
    subjects: [deployments.apps/default/blog, "field:spec.replicas", "process/{node}/orrery-extensions/sites/controller"]

  - say: restarted
    until: { message: PUT, from: "process/*/orrery-extensions/*" }
    xray: { part: js-controller, about: start queue }
    subjects: [informer-cache, work-queue]

  - say: updates
    xray: { part: js-controller, about: take request }
    subjects: [worker, informer-cache, kube-apiserver]

  - say: scaled
    until: { object: deployments.apps/default/blog, has: { status.readyReplicas: 3 } }
    subjects: ["pods/default/blog-*"]

  - end: in-go
