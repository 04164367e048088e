answers: ["1+", "2"]
