answers: ["4", "1"]
