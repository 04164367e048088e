answers: ["3", "kube-proxy"]
