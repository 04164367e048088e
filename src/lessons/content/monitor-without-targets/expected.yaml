answers: ["mian", "0"]
