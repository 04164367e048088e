answers: ["1", "etcd-3"]
