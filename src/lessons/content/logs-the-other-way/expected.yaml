answers: ["kube-apiserver", "3"]
