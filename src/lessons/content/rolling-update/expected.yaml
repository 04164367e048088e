answers: ["3", "3"]
