answers: ["1", "1"]
