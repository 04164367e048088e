answers: ["Pending", "1+"]
