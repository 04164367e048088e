answers: ["east:kube-scheduler", "1"]
