answers: ["0", "5"]
