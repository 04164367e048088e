answers: ["3", "kube-apiserver"]
