answers: ["Pending", "Pending"]
