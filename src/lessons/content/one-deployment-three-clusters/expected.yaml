answers: ["east:kube-scheduler", "4"]
