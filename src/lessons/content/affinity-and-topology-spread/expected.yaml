answers: ["Pending", "3", "7"]
