answers: ["0", "3"]
