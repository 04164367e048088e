answers: ["kube-controller-manager", "1+"]
