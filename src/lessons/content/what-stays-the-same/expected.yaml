answers: ["db-1", "2"]
