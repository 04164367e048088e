answers: ["1", "kube-apiserver"]
