answers: ["Job", "3", "2", "2"]
