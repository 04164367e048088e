answers: ["1", "kubelet"]
