kind: build
level: beginner
topic: configuration
minutes: 10
competencies: [cka/workloads/configuration, ckad/configuration/configmaps, ckad/configuration/secrets]
lesson: when-changes-arrive
world: nodes-1

vars:
  ns: [staging, preview, qa]
  app: [api, backend, accounts]
  level: [debug, warn, error]
  password: [tulip-4821, maple-7305, cedar-1968]
  pool: { from: 11, to: 40 }

setup:
  - kubectl create namespace <<ns>>
  - kubectl -n <<ns>> create deployment <<app>> --image=nginx:1.27
  - kubectl -n <<ns>> set env deployment/<<app>> LOG_LEVEL=info DB_PASSWORD=changeme
starts-after: 15s

checks:
  variables:
    expect:
      run: &variables kubectl -n <<ns>> exec deployment/<<app>> -- sh -c 'echo "LOG_LEVEL=$LOG_LEVEL, DB_PASSWORD=$DB_PASSWORD."'
      prints: LOG_LEVEL=<<level>>, DB_PASSWORD=<<password>>.
  settings-file:
    expect:
      run: kubectl -n <<ns>> exec deployment/<<app>> -- cat /etc/app/app.properties
      prints: pool.size=<<pool>>
  key-file:
    expect:
      run: kubectl -n <<ns>> exec deployment/<<app>> -- cat /etc/credentials/api-key
      prints: demo-key-<<pool>>
  follows-changes:
    weight: 2
    experiment:
      - |
        kubectl -n <<ns>> get configmap <<app>>-config -o json |
          jq '.data += {"log-level": "trace", "app.properties": "pool.size=99"}' | kubectl replace --force -f -
      - |
        kubectl -n <<ns>> get secret <<app>>-secret -o json |
          jq '.stringData = {"password": "rotated", "api-key": "new-key"}' | kubectl replace --force -f -
      - kubectl -n <<ns>> delete pods --all
      - kubectl -n <<ns>> rollout status deployment/<<app>> --timeout=60s
    within: 10s
    expect:
      run: |
        kubectl -n <<ns>> exec deployment/<<app>> -- \
          sh -c 'echo $LOG_LEVEL $DB_PASSWORD $(cat /etc/app/app.properties) $(cat /etc/credentials/api-key)'
      prints: trace rotated pool.size=99 new-key

solutions:
  - - &create |
      kubectl -n <<ns>> create configmap <<app>>-config --from-literal=log-level=<<level>> --from-file=app.properties
      kubectl -n <<ns>> create secret generic <<app>>-secret --from-literal=password=<<password>> --from-file=api-key
    - |
      kubectl -n <<ns>> patch deployment <<app>> -p '
      spec:
        template:
          spec:
            volumes:
              - name: config
                configMap: { name: <<app>>-config }
              - name: credentials
                secret: { secretName: <<app>>-secret }
            containers:
              - name: nginx
                env:
                  - name: LOG_LEVEL
                    value: null
                    valueFrom:
                      configMapKeyRef: { name: <<app>>-config, key: log-level }
                  - name: DB_PASSWORD
                    value: null
                    valueFrom:
                      secretKeyRef: { name: <<app>>-secret, key: password }
                volumeMounts:
                  - { name: config, mountPath: /etc/app }
                  - { name: credentials, mountPath: /etc/credentials }'
  - - *create
    - |
      kubectl -n <<ns>> set env deployment/<<app>> LOG_LEVEL- DB_PASSWORD-
      kubectl -n <<ns>> set env deployment/<<app>> --from=configmap/<<app>>-config --keys=log-level
      kubectl -n <<ns>> set env deployment/<<app>> --from=secret/<<app>>-secret --keys=password --prefix=DB_
    - &mount |
      kubectl -n <<ns>> patch deployment <<app>> -p '
      spec:
        template:
          spec:
            volumes:
              - name: all
                projected: { sources: [{ configMap: { name: <<app>>-config } }, { secret: { name: <<app>>-secret } }] }
            containers:
              - name: nginx
                volumeMounts:
                  - { name: all, mountPath: /etc/app/app.properties, subPath: app.properties }
                  - { name: all, mountPath: /etc/credentials/api-key, subPath: api-key }'
cheats:
  - - *create
    - *mount
    - kubectl -n <<ns>> set env deployment/<<app>> LOG_LEVEL=<<level>> DB_PASSWORD=<<password>>
