answers: ["0", "kube-apiserver"]
