answers: ["2", "2"]
