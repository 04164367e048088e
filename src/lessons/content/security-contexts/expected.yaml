answers: ["Pending", "1+", "0"]
