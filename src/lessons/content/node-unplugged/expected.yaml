answers: ["5", "4"]
