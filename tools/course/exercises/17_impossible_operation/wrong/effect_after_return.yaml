# tuesday: an operation cannot take effect after it has returned
monday: {order: [1, 2, 3, 4]}
tuesday: {order: [1, 3, 2]}
