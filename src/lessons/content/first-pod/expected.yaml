answers: ["kubelet", "kube-scheduler"]
