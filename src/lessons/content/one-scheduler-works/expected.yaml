answers: ["15", "1"]
