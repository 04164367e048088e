answers: ["3", "2"]
