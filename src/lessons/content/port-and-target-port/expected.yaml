answers: ["8080", "1"]
