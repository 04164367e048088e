kind: build
level: advanced
topic: extending
minutes: 15
competencies: [cka/architecture/crds, ckad/configuration/crds]
lesson: custom-resources
world: nodes-1

vars:
  ns: [databases, storage, platform]
  group: [ops.example.com, data.example.org, infra.example.net]
  max: [30, 60, 90]
  days: { from: 7, to: 21 }

setup:
  - kubectl create namespace <<ns>>
starts-after: 5s

checks:
  served:
    expect:
      object: customresourcedefinitions.apiextensions.k8s.io/backups.<<group>>
      has: { spec.scope: Namespaced, spec.names.kind: Backup, 'spec.names.shortNames[*]': bk }
      ready: true
  resource:
    expect:
      run: kubectl -n <<ns>> get backups.v1.<<group>> nightly -o jsonpath='{.spec.database}, {.spec.retentionDays} days'
      prints: orders, <<days>> days
  validation:
    weight: 2
    experiment:
      - kubectl get backups.<<group>>
    expect:
      run: |
        try() {
          printf '%s\n' 'apiVersion: <<group>>/v1' 'kind: Backup' 'metadata: {name: test}' "$2" > /tmp/test.yaml
          kubectl create --dry-run=server -f /tmp/test.yaml > /dev/null 2>&1 && result=accepted || result=rejected
          [ $result = $1 ] || { echo "$2 was $result"; return 1; }
        }
        try accepted 'spec: {database: a}' &&
        try accepted 'spec: {database: a, retentionDays: 1}' &&
        try accepted 'spec: {database: a, retentionDays: <<max>>}' &&
        try rejected 'spec: {retentionDays: 1}' &&
        try rejected 'spec: {database: 5}' &&
        try rejected 'spec: {database: a, retentionDays: 0}' &&
        try rejected 'spec: {database: a, retentionDays: 1.5}' &&
        try rejected "spec: {database: a, retentionDays: $((<<max>> + 1))}" &&
        echo '3 accepted, 5 rejected'

solutions:
  - - &crd |
      kubectl apply -f - <<EOF
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: backups.<<group>>
      spec:
        group: <<group>>
        scope: Namespaced
        names: { kind: Backup, plural: backups, singular: backup, shortNames: [bk] }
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
                    required: [database]
                    properties:
                      database: { type: string }
                      retentionDays: { type: integer, minimum: 1, maximum: <<max>> }
      EOF
      kubectl wait --for=condition=Established crd/backups.<<group>>
    - &resource |
      kubectl -n <<ns>> apply -f - <<EOF
      apiVersion: <<group>>/v1
      kind: Backup
      metadata:
        name: nightly
      spec:
        database: orders
        retentionDays: <<days>>
      EOF
  - - *crd
    - |
      kubectl patch crd backups.<<group>> --type=json -p '[{"op":"replace",
        "path":"/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/retentionDays",
        "value":{"type":"integer","x-kubernetes-validations":[{"rule":"self >= 1 && self <= <<max>>"}]}}]'
    - *resource
cheats:
  - - *crd
    - |
      kubectl patch crd backups.<<group>> --type=json -p '[{"op":"replace","path":"/spec/versions/0/schema/openAPIV3Schema",
        "value":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}]'
    - *resource
