sim: 1
