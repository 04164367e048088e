answers: ["4", "0"]
