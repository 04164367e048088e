answers: ["2", "0"]
