answers: ["0", "etcd-1"]
