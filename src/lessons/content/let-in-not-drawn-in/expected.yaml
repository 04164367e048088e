answers: ["node-1", "Pending"]
