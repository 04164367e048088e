answers: ["Pending", "0"]
