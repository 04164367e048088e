answers: ["node-3", "node-2"]
