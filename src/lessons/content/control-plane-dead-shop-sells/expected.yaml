answers: ["0", "2"]
