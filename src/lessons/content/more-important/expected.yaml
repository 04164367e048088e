answers: ["report", "Pending"]
