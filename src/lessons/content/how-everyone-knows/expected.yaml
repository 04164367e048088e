answers: ["0", "1"]
