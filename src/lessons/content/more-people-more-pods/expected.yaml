answers: ["2+", "1+"]
