answers: ["4", "2"]
