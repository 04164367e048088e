answers: ["kube-apiserver", "1"]
