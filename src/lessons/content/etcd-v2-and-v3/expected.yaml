answers: ["0", "0"]
