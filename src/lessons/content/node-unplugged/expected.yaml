answers: ["5", "0"]
