answers: ["kube-apiserver", "2"]
