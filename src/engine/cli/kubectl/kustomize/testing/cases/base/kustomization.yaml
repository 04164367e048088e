resources:
- deployment.yaml
- rest.yaml
configMapGenerator:
- name: settings
  literals: [COLOR=blue, "SIZE=3"]
  files: [app.conf, other=app.conf]
secretGenerator:
- name: login
  literals: [password=hunter2]
