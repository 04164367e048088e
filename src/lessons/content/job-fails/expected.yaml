answers: ["3", "4"]
