answers: ["1", "0"]
