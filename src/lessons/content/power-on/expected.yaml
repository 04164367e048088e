answers: ["0", "kube-scheduler"]
