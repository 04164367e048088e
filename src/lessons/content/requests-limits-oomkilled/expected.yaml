answers: ["0", "1+", "Failed"]
