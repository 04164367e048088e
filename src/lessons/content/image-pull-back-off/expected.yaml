answers: ["kubelet", "3"]
