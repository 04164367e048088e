answers: ["False", "0"]
