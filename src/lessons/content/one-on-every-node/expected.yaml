answers: ["kube-scheduler", "1"]
