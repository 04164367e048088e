answers: ["shpo", "0"]
