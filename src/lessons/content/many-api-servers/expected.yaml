answers: ["4", "4"]
