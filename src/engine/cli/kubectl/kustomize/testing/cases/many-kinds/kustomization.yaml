namePrefix: a-
resources: [all.yaml]
configMapGenerator:
- name: one
  envs: [x.env]
  options: {disableNameSuffixHash: true, labels: {l: "1"}}
- name: two
  literals: ['q="quoted"', "html=<a>&b"]
generatorOptions:
  annotations: {note: hi}
