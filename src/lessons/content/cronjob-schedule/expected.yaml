answers: ["3", "2", "2"]
