answers: ["0", "kube-controller-manager"]
