answers: ["3", "kube-controller-manager"]
